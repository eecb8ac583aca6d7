package dev.myriarch.distribution.artifact.io;

import dev.myriarch.testing.ProcessUnderTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Runs scripts/package/installers with a new key. */
public final class PackagedInstallers {
    public static final String EC =
            "EC -pkeyopt ec_paramgen_curve:P-256 -pkeyopt ec_param_enc:named_curve";

    private PackagedInstallers() {}

    /**
     * Returns the directory, which is beside the archive.
     *
     * @param algorithm as {@code openssl genpkey} takes it; empty for no key
     */
    public static Path build(Path archive, String algorithm) {
        Path directory = archive.resolveSibling("installers");
        String script =
                """
                [ -z "$2" ] || openssl genpkey -algorithm $2 -out "$0.key"
                MYRIARCH_UPDATER_KEY=${2:+$0.key} scripts/package/installers "$0" "$1"
                """;
        try (ProcessUnderTest process =
                ProcessUnderTest.start(
                        List.of(
                                "sh",
                                "-ec",
                                script,
                                directory.toString(),
                                archive.toString(),
                                algorithm),
                        Path.of("."),
                        Map.of())) {
            if (process.awaitEnd(Duration.ofMinutes(1)) != 0) {
                throw new IllegalStateException(process.errors().toString());
            }
        }
        return directory;
    }
}
