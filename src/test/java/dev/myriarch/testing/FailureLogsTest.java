package dev.myriarch.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.myriarch.lib.files.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

final class FailureLogsTest {
    @BeforeEach
    @AfterEach
    void deleteLogs() throws IOException {
        for (Path directory : saved()) {
            FileTrees.delete(directory);
        }
    }

    @Test
    void eachFailedRunKeepsTheLogsOfItsOwnProcesses() throws IOException {
        for (int run = 0; run < 2; run++) {
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(DeliberateFailure.class))
                                    .build());
        }

        assertThat(saved()).hasSize(2);
        for (Path directory : saved()) {
            List<Path> processes = list(directory, "-shell");
            assertThat(processes).hasSize(1);
            assertThat(processes.getFirst().resolve("stdout.log")).hasContent("out 1");
            assertThat(processes.getFirst().resolve("stderr.log")).hasContent("err");
            assertThat(processes.getFirst().resolve("agent.log")).hasContent("file");
        }
    }

    private static List<Path> saved() throws IOException {
        return list(Files.createDirectories(FailureLogs.ROOT), "DeliberateFailure.");
    }

    private static List<Path> list(Path directory, String part) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(each -> each.getFileName().toString().contains(part)).toList();
        }
    }

    static final class DeliberateFailure {
        @ParameterizedTest
        @ValueSource(strings = {"0", "1"})
        void exitsWithZero(String code, @TempDir Path directory) {
            String script = "echo out $0; echo err >&2; echo file >agent.log; exit $0";
            try (ProcessUnderTest shell =
                    ProcessUnderTest.start(
                            List.of("sh", "-c", script, code), directory, Map.of())) {
                FailureLogs.add(
                        "shell",
                        shell,
                        directory.resolve("missing"),
                        directory.resolve("agent.log"));
                assertThat(shell.awaitEnd(Duration.ofMinutes(1))).isZero();
            }
        }
    }
}
