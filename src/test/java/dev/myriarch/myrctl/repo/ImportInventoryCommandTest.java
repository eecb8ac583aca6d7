package dev.myriarch.myrctl.repo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.TestRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ImportInventoryCommandTest {
    @TempDir private Path directory;

    private CommandRun run(int exitCode, String line) {
        CommandRun run = CommandRun.in(directory, line.split(" ", -1));
        assertThat(run.exitCode()).as(run.transcript()).isEqualTo(exitCode);
        return run;
    }

    private void repository() {
        CommandRun.object(
                directory,
                "gitops/b.yaml",
                "Blueprint",
                "b",
                "parameters:\n  - {name: memoryPercent, type: int, max: 90}\n  - {name: debug, type: bool}\nconfig:\n"
                        + TestRepository.MINIMAL_CONFIG.indent(2));
    }

    @Test
    void writesAValidFormattedInventoryWithTypedParameters() throws IOException {
        repository();
        CommandRun.write(
                directory,
                "Hosts.csv",
                "Host;Site;Memory percent;Debug;Password\nweb-1;0042;025;Yes;hunter2\n");

        assertThat(run(0, "import inventory Hosts.csv").out())
                .contains("parameters: debug, memoryPercent", "skipped values of password");

        assertThat(Files.readString(directory.resolve("gitops/inventory/hosts.yaml")))
                .contains("labels: {site: '0042'}", "parameters: {debug: true, memoryPercent: 25}")
                .doesNotContain("hunter2");
        run(0, "validate --strict");
        run(0, "fmt --check gitops/inventory/hosts.yaml");
    }

    @Test
    void readsASpreadsheetsDecimalAsAnIntegerOnlyIfItIsOne() throws IOException {
        repository();
        for (String cell : new String[] {"40.5", "1.000"}) {
            CommandRun.write(directory, "a.csv", "host,memoryPercent\nweb-1," + cell + "\n");
            assertThat(run(2, "import inventory a.csv").err()).contains("must be of type int");
        }
        CommandRun.write(directory, "a.csv", "host,memoryPercent\nweb-1,40.0\n");

        run(0, "import inventory a.csv");

        assertThat(Files.readString(directory.resolve("gitops/inventory/a.yaml")))
                .contains("{memoryPercent: 40}");
    }

    @Test
    void writesNothingWhenABlueprintRejectsAValue() {
        repository();
        CommandRun.write(directory, "a.csv", "host,site,memoryPercent\nweb-1,x,25%\n");
        assertThat(run(2, "import inventory a.csv").err())
                .contains("a.csv:2: host \"web-1\": parameter memoryPercent must be of type int");
        assertThat(directory.resolve("gitops/inventory")).doesNotExist();
        assertThat(run(0, "import inventory a.csv --only Site").out()).contains("labels: site");
    }

    @Test
    void splitsALargeListAndReplacesOnlyItsOwnFiles() {
        repository();
        CommandRun.write(directory, "a.ini", "web[1:600] text=" + "x".repeat(1_000));
        assertThat(run(0, "import inventory a.ini").out()).contains("a-001.yaml", "a-002.yaml");
        run(0, "fmt --check gitops/inventory/a-002.yaml");
        CommandRun.write(directory, "a.ini", "web1\n");
        assertThat(run(1, "import inventory a.ini").err()).contains("--force");
        assertThat(run(0, "import inventory a.ini --force").out())
                .contains("wrote gitops/inventory/a.yaml", "deleted gitops/inventory/a-002.yaml");

        CommandRun.object(
                directory, "gitops/inventory/own.yaml", "Inventory", "taken", "entries: []");
        assertThat(run(1, "import inventory a.ini --force --name own").err())
                .contains("not from this import");
        assertThat(run(1, "import inventory a.ini --name taken").err()).contains("also defined in");
    }

    @Test
    void importsAnAnsibleFileNamedInventory() {
        repository();
        CommandRun.write(directory, "inventory", "[web]\nweb1\n");
        assertThat(run(0, "import inventory --dir gitops inventory").out())
                .contains("labels: group.web");
    }

    @Test
    void stillImportsACollectorConfigurationNamedInventory() {
        CommandRun.write(directory, "web.yaml", TestRepository.MINIMAL_CONFIG);
        assertThat(run(0, "import web.yaml --name inventory --dir a").out())
                .contains("blueprints/inventory.yaml");
        CommandRun.write(directory, "inventory", TestRepository.MINIMAL_CONFIG);
        assertThat(run(0, "import inventory --dir b").out()).contains("fleets/inventory.yaml");
        assertThat(run(0, "import inventory web.yaml --dir c").out())
                .contains("fleets/inventory.yaml", "fleets/web.yaml");
        assertThat(run(0, "import web.yaml inventory --dir d").out())
                .contains("fleets/inventory.yaml", "fleets/web.yaml");
    }
}
