package dev.myriarch.delivery.install;

import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.lib.base.SemanticVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a new host says of itself, checked.
 *
 * @param attributes what its collector is going to report
 * @param fleet the one that the host expects to be in
 * @param version the one that the host asks for
 */
public record HostRequest(
        Platform platform,
        Map<String, String> attributes,
        Optional<String> fleet,
        Optional<SemanticVersion> version) {
    private static final String HOST_NAME = "host.name";
    private static final int LONGEST = 253;

    public HostRequest {
        Objects.requireNonNull(platform, "platform");
        attributes = Map.copyOf(attributes);
        Objects.requireNonNull(fleet, "fleet");
        Objects.requireNonNull(version, "version");
    }

    /** What the host has sent. */
    public record Raw(
            String os,
            String arch,
            Map<String, String> attributes,
            Optional<String> fleet,
            Optional<String> version) {
        public Raw {
            attributes = Map.copyOf(attributes);
        }
    }

    /**
     * @param platforms that the settings allow
     * @throws RefusedException with everything that is wrong
     */
    public static HostRequest check(Raw raw, Collection<Platform> platforms) {
        List<InstallProblem> findings = new ArrayList<>();
        Optional<Platform> platform =
                Platform.of(raw.os().strip(), raw.arch().strip()).filter(platforms::contains);
        if (platform.isEmpty()) {
            findings.add(
                    new InstallProblem(
                            InstallProblem.PLATFORM_NOT_SUPPORTED,
                            "os",
                            "this server installs hosts with " + words(platforms)));
        }
        new TreeMap<>(raw.attributes()).forEach((key, value) -> check(key, value, findings));
        Optional<String> fleet = raw.fleet().map(String::strip);
        if (fleet.filter(name -> !ObjectMeta.isName(name)).isPresent()) {
            findings.add(
                    new InstallProblem(
                            InstallProblem.INVALID_VALUE, "fleet", "not the name of a fleet"));
        }
        Optional<SemanticVersion> version =
                raw.version().map(String::strip).flatMap(HostRequest::version);
        if (raw.version().isPresent() && version.isEmpty()) {
            findings.add(notAVersion());
        }
        if (!findings.isEmpty()) {
            throw RefusedException.invalid(findings);
        }
        return new HostRequest(platform.orElseThrow(), raw.attributes(), fleet, version);
    }

    static InstallProblem notAVersion() {
        return new InstallProblem(
                InstallProblem.INVALID_VALUE, "collectorVersion", "not a version such as 0.162.0");
    }

    static String words(Collection<Platform> platforms) {
        return String.join(", ", platforms.stream().map(Platform::toString).sorted().toList());
    }

    /** With or without a leading v. */
    static Optional<SemanticVersion> version(String text) {
        return SemanticVersion.parseStrict(text.startsWith("v") ? text.substring(1) : text)
                .filter(version -> version.metadata().isEmpty());
    }

    /** With other attributes a host could choose its fleet. */
    private static void check(String key, String value, List<InstallProblem> findings) {
        if (!CommandValues.ATTRIBUTES.containsKey(key) && !key.equals(HOST_NAME)) {
            findings.add(
                    new InstallProblem(
                            InstallProblem.UNKNOWN_ATTRIBUTE,
                            "attributes",
                            "a new host can only send host.name, site attributes and deployment.environment.name"));
        } else if (value.isEmpty()
                || value.length() > LONGEST
                || !value.equals(value.strip())
                || value.chars().anyMatch(Character::isISOControl)) {
            findings.add(
                    new InstallProblem(
                            InstallProblem.INVALID_VALUE,
                            "attributes." + key,
                            "must have 1 to %d characters, none of them a control character, and no space at its ends"
                                    .formatted(LONGEST)));
        }
    }

    /** As its collector is going to report them, with what the platform tells. */
    Map<String, String> reported() {
        Map<String, String> all = new TreeMap<>(attributes);
        all.put("os.type", platform.os());
        all.put("host.arch", platform.arch());
        return all;
    }
}
