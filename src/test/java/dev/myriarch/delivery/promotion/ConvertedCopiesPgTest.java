package dev.myriarch.delivery.promotion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.myrctl.fix.PastedRepository;
import dev.myriarch.myrctl.repo.RepositoryFiles;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.testing.TestRepository;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A commit that only converts the copies of 0.7.0 into references changes nothing in any stage. */
final class ConvertedCopiesPgTest {
    @TempDir private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"shop", "all"})
    void startsNoRolloutAndDoesNotWaitForPromotion(String name) {
        PastedRepository pasted =
                PastedRepository.of(name)
                        .object(
                                "Fleet",
                                "production",
                                """
                                selector: {matchAttributes: {env: production}}
                                blueprint: linux-host
                                parameters: {gatewayEndpoint: 'gateway.example.com:4317'}
                                selfTelemetry: {enabled: true}
                                rollout: {after: {fleets: [linux-hosts], soak: 1h}}
                                """);
        pasted.writeTo(directory);
        assertThat(CommandRun.in(directory, "fix", "--only", "references").out())
                .contains("converted ")
                .doesNotContain("kept ");
        try (var database = new FleetInDatabase("")) {
            database.activate("r1", new TestRepository(pasted.files()));
            database.connect(1, Map.of("os.type", "linux"));
            database.connect(2, Map.of("env", "production"));
            database.run();
            database.applied(1);
            database.applied(2);
            List<ConfigHash> before = desired(database);

            database.activate(
                    "r2",
                    new TestRepository(
                            RepositoryFiles.read(
                                            CommandRun.context(false), directory.toAbsolutePath())
                                    .files()));
            database.runForSeconds(5, () -> {});

            assertThat(desired(database)).isEqualTo(before);
            assertThat(
                            database.database()
                                    .list(
                                            "SELECT id::text AS id FROM rollouts",
                                            _ -> {},
                                            row -> row.text("id")))
                    .isEmpty();
            assertThat(
                            database.promotionStore()
                                    .find("production")
                                    .orElseThrow()
                                    .steps()
                                    .getLast()
                                    .revision())
                    .isEqualTo("r2");
        }
    }

    private static List<ConfigHash> desired(FleetInDatabase database) {
        return Stream.of(1, 2)
                .map(each -> database.assignment(each).desired().orElseThrow())
                .toList();
    }
}
