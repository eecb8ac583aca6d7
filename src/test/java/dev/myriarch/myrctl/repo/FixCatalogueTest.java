package dev.myriarch.myrctl.repo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The repository is the starter of release 6ad05f5a, with every entry of its catalogue added. */
final class FixCatalogueTest {
    private static final Path RELEASED =
            Path.of("src/test/resources/dev/myriarch/myrctl/fix/added-by-6ad05f5a");
    private static final String BLUEPRINT = "blueprints/linux-host.yaml";

    @TempDir private Path folder;

    @BeforeEach
    void copyRepository() throws IOException {
        for (String file :
                List.of(BLUEPRINT, "fleets/linux-hosts.yaml", "samples/agents/linux.yaml")) {
            CommandRun.write(
                    folder, file, Files.readString(RELEASED.resolve(file)).replace("\r\n", "\n"));
        }
    }

    @Test
    void updatesEveryReleasedFragmentOnceAndKeepsValuesAndStoredData() throws IOException {
        edit("    # Log files: ", "    # Ask the payments team first.\n    # Log files: ");
        // FixMaskingTest covers the one value that changes.
        List<Value> parameters =
                spec().at("parameters").elementsOrEmpty().stream()
                        .filter(FixCatalogueTest::staysTheSame)
                        .toList();

        CommandRun run = CommandRun.in(folder, "fix");

        assertThat(run.exitCode()).as(run.transcript()).isZero();
        assertThat(run.out())
                .contains(
                        "updated fragment log-files ",
                        "updated fragment otlp-http ",
                        "updated fragment kafka ",
                        "updated fragment sample-traces ",
                        "adds host.name to the data of host-metrics")
                .doesNotContain("kept fragment", "warning:", "to the data of syslog");
        assertThat(spec().at("parameters").elementsOrEmpty())
                .filteredOn(FixCatalogueTest::staysTheSame)
                .startsWith(parameters.toArray(Value[]::new));
        assertThat(text())
                .containsOnlyOnce("# Ask the payments team first.")
                .containsOnlyOnce("From the catalogue entry log-files");
        Value config = parse(CommandRun.in(folder, "render", "--sample", "linux").out());
        Value files = config.at("receivers").at("file_log/log-files");
        assertThat(files.at("retry_on_failure").at("enabled")).isEqualTo(Value.of(true));
        assertThat(files.at("start_at")).isEqualTo(Value.of("beginning"));
        assertThat(files.at("storage")).isEqualTo(Value.of("file_storage/log-files"));
        assertThat(config.at("extensions").at("file_storage/log-files").at("directory"))
                .isEqualTo(Value.of("/srv/positions"));
        assertThat(config.at("receivers").entriesOrEmpty())
                .containsKey("host_metrics/host-metrics");
        assertThat(CommandRun.in(folder, "validate", "--strict").exitCode()).isZero();
        assertThat(CommandRun.in(folder, "fmt", "--check").exitCode()).isZero();
        assertThat(CommandRun.in(folder, "fix").out())
                .doesNotContain("fragment")
                .endsWith("nothing to change\n");
    }

    @Test
    void keepsWhatTheUserAddedToTheCommentThatNamesTheEntry() throws IOException {
        String end = ", tested end to end with a real collector.";
        edit("entry log-files" + end, "entry log-files" + end + "\n    #   Ask the payments team.");
        edit("entry otlp-http" + end, "entry otlp-http" + end + " Billed by volume.");

        CommandRun run = CommandRun.in(folder, "fix", "--only", "catalogue");

        assertThat(run.out())
                .contains("updated fragment log-files ", "updated fragment otlp-http ");
        assertThat(text()).contains("#   Ask the payments team.", " Billed by volume.");
    }

    @Test
    void keepsFragmentsThatWereEditedOrThatAnotherLayerTunes() throws IOException {
        edit("start_at: \"[[ .params.logFilesStartAt ]]\"", "start_at: end");
        edit("otlp_http/loki:\n", "otlp_http/loki: # the staging Loki\n");
        edit("    - name: honeycomb\n", "    - name: honeycomb\n      # Trial until March.\n");
        edit("[[ .params.newRelicEnabled ]]", "[[ not .params.newRelicEnabled ]]");
        edit("add: [otlp_http/grafana-cloud]\n", "add: [otlp_http/grafana-cloud, otlp_grpc]\n");
        CommandRun.object(
                folder,
                "blueprints/big.yaml",
                "Blueprint",
                "big",
                "extends: linux-host\nconfig: {exporters: {kafka: {sending_queue: {queue_size: 5000}}}}\nlists: [{path: 'service::pipelines::metrics::receivers', remove: nginx}]");

        CommandRun run = CommandRun.in(folder, "fix", "--only", "catalogue");

        assertThat(
                        run.out()
                                .lines()
                                .filter(line -> line.startsWith("kept "))
                                .map(line -> line.split(" ", 4)[2]))
                .as(run.transcript())
                .containsExactlyInAnyOrder(
                        "log-files",
                        "nginx",
                        "loki",
                        "kafka",
                        "grafana-cloud",
                        "honeycomb",
                        "new-relic");
        assertThat(run.out())
                .contains("the blueprint big also sets exporters::kafka::sending_queue");
        assertThat(text()).contains("# the staging Loki", "# Trial until March.", "start_at: end");
    }

    private static boolean staysTheSame(Value parameter) {
        return !parameter.at("name").equals(Value.of("removeSecretsTextPatterns"));
    }

    private void edit(String from, String to) throws IOException {
        String text = text();
        int at = text.indexOf(from);
        assertThat(at).as(from).isNotNegative();
        CommandRun.write(
                folder, BLUEPRINT, text.substring(0, at) + to + text.substring(at + from.length()));
    }

    private String text() throws IOException {
        return Files.readString(folder.resolve(BLUEPRINT));
    }

    private Value spec() throws IOException {
        return parse(text()).at("spec");
    }

    private static Value parse(String yaml) {
        return YamlReader.read(yaml, YamlLimits.defaults()).getFirst().toValue();
    }
}
