package dev.myriarch.myrctl.repo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.myrctl.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The repository has starter blueprints of release 3dc3a5e9, and one copy of that release. */
final class FixStarterTest {
    private static final Path RELEASED =
            Path.of("src/test/resources/dev/myriarch/myrctl/fix/starters-of-3dc3a5e9");

    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void correctsStartersOnceAndRefersAnOlderCopyToItsRelease(String lineEnd) throws IOException {
        copy(text -> text.replace("\n", lineEnd));

        CommandRun run = CommandRun.in(folder, "fix", "--only", "catalogue");

        assertThat(run.out().lines())
                .as(run.transcript())
                .filteredOn(line -> line.startsWith("kept "))
                .singleElement()
                .asString()
                .contains("destination gateway", "run the \"myrctl fix\" of 0.7.0 first");
        assertThat(CommandRun.in(folder, "render", "--sample", "linux").out())
                .contains("- transform/instance", "num_consumers: 1", "min_size: 3000000")
                .doesNotContain("min_size: 262144");
        assertThat(CommandRun.in(folder, "render", "--sample", "kubernetes-node").out())
                .contains("[${env:POD_IP}]:4317", "[${env:POD_IP}]:4318");
        assertThat(CommandRun.in(folder, "validate", "--strict").exitCode()).isZero();
        assertThat(CommandRun.in(folder, "fix", "--only", "catalogue").out())
                .endsWith("nothing to change\n");
    }

    @Test
    void keepsWhatTheUserChose() throws IOException {
        copy(text ->
                text.replace(
                                "\n        sending_queue:\n",
                                "\n        sending_queue:\n          num_consumers: 4\n")
                        .replace("${env:POD_IP}:4317", "'${env:POD_IP}:4317'"));

        assertThat(CommandRun.in(folder, "fix", "--only", "catalogue").out())
                .contains("kept blueprint kubernetes-node without brackets")
                .doesNotContain("with num_consumers");
    }

    @Test
    void keepsParallelRequestsWhereTheUserLimitedTheirSize() throws IOException {
        copy(text -> text.replace("max_size: 4000000", "max_size: 500000"));

        assertThat(CommandRun.in(folder, "fix", "--only", "catalogue").out())
                .contains("updated blueprint linux-host")
                .doesNotContain("num_consumers");
    }

    @Test
    void todaysStartersNeedNoCorrection() {
        CommandRun.in(folder, "init", "hosts");
        CommandRun.in(folder, "init", "--kubernetes", "cluster");

        assertThat(CommandRun.in(folder, "fix", "hosts/gitops").out())
                .isEqualTo("nothing to change\n");
        assertThat(CommandRun.in(folder, "fix", "cluster/gitops").out())
                .isEqualTo("nothing to change\n");
    }

    private void copy(UnaryOperator<String> edit) throws IOException {
        try (Stream<Path> files = Files.walk(RELEASED)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                CommandRun.write(
                        folder,
                        RELEASED.relativize(file).toString(),
                        edit.apply(Files.readString(file).replace("\r\n", "\n")));
            }
        }
    }
}
