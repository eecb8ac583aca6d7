package dev.myriarch.myrctl.edit.preview;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.pipeline.PipelineException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which container wrote some lines. The operator {@code container} reads that from the file's path.
 */
public record PodNames(
        Optional<String> namespace, Optional<String> pod, Optional<String> container) {
    public static final PodNames NONE =
            new PodNames(Optional.empty(), Optional.empty(), Optional.empty());

    private static final String UID = "00000000-0000-0000-0000-000000000000";
    private static final String LABEL = "[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?";
    private static final String SUBDOMAIN = "[a-z0-9](?:[a-z0-9.-]{0,251}[a-z0-9])?";
    private static final Pattern GLOB =
            Pattern.compile(
                    "(?<root>.*/pods/)(?<namespace>[^/_]*+)_?(?<pod>[^/_]*+)[^/]*+/?(?<container>[^/]*+).*");

    public PodNames {
        namespace.ifPresent(name -> require("namespace", name, LABEL));
        pod.ifPresent(name -> require("pod", name, SUBDOMAIN));
        container.ifPresent(name -> require("container", name, LABEL));
    }

    private static void require(String kind, String name, String pattern) {
        if (!name.matches(pattern)) {
            throw new PipelineException(
                    "the %s is not a Kubernetes name; use lower-case letters, digits and hyphens, as kubectl shows it"
                            .formatted(kind));
        }
    }

    /**
     * The kubelet's path, below the directory that the receiver reads. A missing name is chosen so
     * that its glob matches. Empty for a receiver of other files, such as Docker's.
     */
    Optional<String> path(Value receiver) {
        List<String> globs = receiver.at("include").textsOrEmpty();
        boolean isUnknown = globs.isEmpty() || globs.stream().anyMatch(each -> each.contains("${"));
        return (isUnknown ? List.of("/var/log/pods/") : globs)
                .stream()
                        .map(GLOB::matcher)
                        .filter(Matcher::matches)
                        .findFirst()
                        .map(glob -> {
                            String name =
                                    container.orElse(matching(glob.group("container"), "app"));
                            return "%s%s_%s_%s/%s/0.log"
                                    .formatted(
                                            glob.group("root"),
                                            namespace.orElse(
                                                    matching(glob.group("namespace"), "default")),
                                            pod.orElse(matching(glob.group("pod"), name + "-0")),
                                            UID,
                                            name);
                        });
    }

    private static String matching(String glob, String placeholder) {
        String name = glob.replaceAll("\\{([^,}]*+)[^}]*+}", "$1").replaceAll("\\*+", placeholder);
        return name.matches(LABEL) ? name : placeholder;
    }
}
