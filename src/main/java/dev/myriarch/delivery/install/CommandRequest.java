package dev.myriarch.delivery.install;

import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Which commands a person wants, checked.
 *
 * @param platforms empty: all that there are
 * @param tokenFiles by operating system; only where the command reads the token from a file
 */
public record CommandRequest(
        Variant variant,
        Set<Platform> platforms,
        Map<String, String> attributes,
        Optional<String> fleet,
        Optional<SemanticVersion> version,
        Map<String, String> tokenFiles,
        boolean deleteTokenFile,
        HostOptions linux) {
    private static final List<String> REQUIRED = List.of("site.type", "site.id");

    public CommandRequest {
        Objects.requireNonNull(variant, "variant");
        platforms = new LinkedHashSet<>(platforms);
        attributes = Map.copyOf(attributes);
        Objects.requireNonNull(fleet, "fleet");
        Objects.requireNonNull(version, "version");
        tokenFiles = Map.copyOf(tokenFiles);
        Objects.requireNonNull(linux, "linux");
    }

    /** How a command comes by the enrollment token, and by which way it goes. */
    public enum Variant implements LowerCaseEnum {
        TOKEN_INLINE,
        TOKEN_FILE,
        /** The command asks for the token, which keeps it out of the shell history. */
        TOKEN_PROMPT,
        /** Over plain http, on a development server. */
        LAB;

        boolean hasTokenInCommand() {
            return this == TOKEN_INLINE || this == LAB;
        }
    }

    /** What the person has sent. */
    public record Raw(
            String variant,
            List<String> platforms,
            Map<String, String> attributes,
            Optional<String> fleet,
            Optional<String> version,
            Map<String, String> tokenFiles,
            boolean deleteTokenFile,
            HostOptions linux) {
        public Raw {
            platforms = List.copyOf(platforms);
            attributes = Map.copyOf(attributes);
            tokenFiles = Map.copyOf(tokenFiles);
        }
    }

    /**
     * @param supported platforms that hosts may have
     * @param isDevelopment whether plain http is good enough
     * @throws RefusedException with everything that is wrong, and none of the values
     */
    static CommandRequest check(Raw raw, Set<Platform> supported, boolean isDevelopment) {
        List<InstallProblem> findings = new ArrayList<>();
        Optional<Variant> variant = variant(raw, isDevelopment, findings);
        Set<Platform> platforms = platforms(raw, supported, findings);
        checkAttributes(raw.attributes(), findings);
        if (raw.fleet().filter(name -> !ObjectMeta.isName(name)).isPresent()) {
            findings.add(invalid("fleet", "not the name of a fleet"));
        }
        Optional<SemanticVersion> version = raw.version().flatMap(HostRequest::version);
        if (raw.version().isPresent() && version.isEmpty()) {
            findings.add(HostRequest.notAVersion());
        }
        if (variant.equals(Optional.of(Variant.TOKEN_FILE))) {
            checkTokenFiles(raw, platforms.isEmpty() ? supported : platforms, findings);
        }
        findings.addAll(raw.linux().problems());
        if (!findings.isEmpty()) {
            throw RefusedException.invalid(findings);
        }
        return new CommandRequest(
                variant.orElseThrow(),
                platforms,
                raw.attributes(),
                raw.fleet(),
                version,
                raw.tokenFiles(),
                raw.deleteTokenFile(),
                raw.linux());
    }

    private static InstallProblem invalid(String path, String message) {
        return new InstallProblem(InstallProblem.INVALID_VALUE, path, message);
    }

    private static Optional<Variant> variant(
            Raw raw, boolean isDevelopment, List<InstallProblem> findings) {
        Optional<Variant> variant =
                Arrays.stream(Variant.values())
                        .filter(each -> each.text().equals(raw.variant()))
                        .findFirst();
        if (variant.isEmpty()) {
            findings.add(
                    invalid("variant", "must be token_inline, token_file, token_prompt or lab"));
        } else if (variant.get() == Variant.LAB && !isDevelopment) {
            findings.add(
                    new InstallProblem(
                            "variant_not_available",
                            "variant",
                            "only a development server installs hosts over plain http"));
        }
        return variant;
    }

    private static Set<Platform> platforms(
            Raw raw, Set<Platform> supported, List<InstallProblem> findings) {
        Set<Platform> platforms = new LinkedHashSet<>();
        for (int i = 0; i < raw.platforms().size(); i++) {
            Optional<Platform> platform =
                    Platform.parse(raw.platforms().get(i)).filter(supported::contains);
            platform.ifPresent(platforms::add);
            if (platform.isEmpty()) {
                findings.add(
                        new InstallProblem(
                                InstallProblem.PLATFORM_NOT_SUPPORTED,
                                "platforms[%d]".formatted(i),
                                "this server installs hosts with " + HostRequest.words(supported)));
            }
        }
        return platforms;
    }

    private static void checkAttributes(
            Map<String, String> attributes, List<InstallProblem> findings) {
        for (String key : REQUIRED) {
            if (!attributes.containsKey(key)) {
                findings.add(invalid("attributes." + key, "is required for every host"));
            }
        }
        new TreeMap<>(attributes)
                .forEach((key, value) -> {
                    if (CommandValues.ATTRIBUTES.containsKey(key)) {
                        CommandValues.refusal(key, value)
                                .ifPresent(
                                        text -> findings.add(invalid("attributes." + key, text)));
                    } else {
                        findings.add(
                                new InstallProblem(
                                        InstallProblem.UNKNOWN_ATTRIBUTE,
                                        "attributes",
                                        "a command can have "
                                                + String.join(
                                                        ", ", CommandValues.ATTRIBUTES.keySet())));
                    }
                });
    }

    private static void checkTokenFiles(
            Raw raw, Set<Platform> platforms, List<InstallProblem> findings) {
        Set<String> systems =
                platforms.stream().map(Platform::os).collect(Collectors.toCollection(TreeSet::new));
        for (String os : systems) {
            boolean isWindows = os.equals("windows");
            String path = raw.tokenFiles().getOrDefault(os, "");
            if (!CommandValues.isPath(path, isWindows)) {
                findings.add(
                        invalid(
                                "tokenFiles." + os,
                                "must be the path of the file on the host, such as "
                                        + (isWindows
                                                ? "C:\\ProgramData\\token.txt"
                                                : "/root/enrollment-token")));
            }
        }
    }
}
