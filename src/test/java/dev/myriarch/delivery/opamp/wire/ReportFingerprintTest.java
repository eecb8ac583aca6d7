package dev.myriarch.delivery.opamp.wire;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.testing.GoldenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ReportFingerprintTest {
    /** The files and directories in src/main that decide what is stored of a report. */
    private static final List<String> RULES =
            List.of(
                    "java/dev/myriarch/delivery/opamp/decision",
                    "java/dev/myriarch/delivery/opamp/wire",
                    "java/dev/myriarch/fleet/agent/ReportedFields.java",
                    "java/dev/myriarch/fleet/agent/pg/ReportSql.java",
                    "java/dev/myriarch/fleet/blueprint/collector/SettingSecrets.java",
                    "java/dev/myriarch/lib/base/Ellipsis.java",
                    "java/dev/myriarch/lib/redaction",
                    "resources/dev/myriarch/fleet/blueprint/collector/components");

    /** An update of the digest is always safe: agents send their full state at that upgrade. */
    @Test
    void digestFollowsTheSourcesThatRedactAndStoreReports() throws IOException {
        SortedSet<String> digests = new TreeSet<>();
        for (String rule : RULES) {
            try (Stream<Path> files = Files.walk(Path.of("src/main", rule))) {
                for (Path file : files.filter(ReportFingerprintTest::isSource).toList()) {
                    digests.add(Sha256.hex(Files.readAllBytes(file)));
                }
            }
        }
        GoldenFiles.checkFile(
                Path.of("src/main/resources/dev/myriarch/delivery/opamp/wire/report-rules.sha256"),
                Sha256.hex(String.join("", digests)) + "\n");
    }

    private static boolean isSource(Path file) {
        return Stream.of(".java", ".json", ".txt").anyMatch(file.toString()::endsWith);
    }
}
