package dev.myriarch.distribution.artifact;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * How an artifact is called where it is released. Nothing that agents report gets into the names
 * but the spellings that are known here.
 *
 * @param tag of the release, with slashes as they are
 * @param name of the file, an archive or the program itself
 * @param program that hosts run
 * @param signedTag that the certificate of the signature names
 */
public record ReleasedFile(String tag, String name, String program, String signedTag) {
    private static final String ARCHIVE = ".tar.gz";

    /** What the releases of the collector have, by operating system; 32-bit ARM has a version. */
    private static final Map<String, Set<String>> COLLECTOR =
            Map.of(
                    "linux",
                    Set.of("386", "amd64", "arm64", "arm", "ppc64le", "riscv64", "s390x"),
                    "darwin",
                    Set.of("amd64", "arm64"),
                    "windows",
                    Set.of("386", "amd64", "arm64"));

    private static final Map<String, Set<String>> SUPERVISOR =
            Map.of(
                    "linux",
                    Set.of("amd64", "arm64", "ppc64le"),
                    "darwin",
                    Set.of("amd64", "arm64"),
                    "windows",
                    Set.of("amd64"));

    /** Empty when nobody releases such a file. */
    public static Optional<ReleasedFile> of(Artifact.Key key) {
        String version = "v" + key.version();
        String ending = key.os().equals("windows") ? ".exe" : "";
        return switch (key.distribution()) {
            case "otelcol-contrib" ->
                    name(key, COLLECTOR)
                            .map(name ->
                                    new ReleasedFile(
                                            version,
                                            name + ARCHIVE,
                                            key.distribution() + ending,
                                            version));
            case "opampsupervisor" ->
                    name(key, SUPERVISOR)
                            .map(name ->
                                    new ReleasedFile(
                                            "cmd/opampsupervisor/" + version,
                                            name + ending,
                                            name + ending,
                                            version));
            default -> Optional.empty();
        };
    }

    private static Optional<String> name(Artifact.Key key, Map<String, Set<String>> platforms) {
        String arch = key.arch().equals("arm") ? "armv7" : key.arch();
        return platforms.getOrDefault(key.os(), Set.of()).contains(key.arch())
                ? Optional.of(
                        "%s_%s_%s_%s".formatted(key.distribution(), key.version(), key.os(), arch))
                : Optional.empty();
    }

    public boolean isArchive() {
        return name.endsWith(ARCHIVE);
    }

    /** Extension without the dot; {@code binary} for a program without one. */
    public static String format(String name) {
        if (name.endsWith(ARCHIVE)) {
            return ARCHIVE.substring(1);
        }
        return name.endsWith(".exe") ? "exe" : "binary";
    }

    /**
     * @param base of the source or mirror, with or without a slash at its end
     */
    public String url(String base) {
        return "%s/%s/%s".formatted(base.replaceFirst("/+$", ""), tag, name);
    }
}
