package dev.myriarch.delivery.install;

import static dev.myriarch.delivery.install.SupervisorFilesTest.OLDEST_VERSION;
import static dev.myriarch.delivery.install.SupervisorFilesTest.settings;
import static dev.myriarch.delivery.install.SupervisorFilesTest.template;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.SupervisorFile;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the chart's supervisor file with deploy/templates/supervisor.yaml. Needs Helm. */
class ChartSupervisorFileTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.149.0", "0.156.0", "0.157.0", "0.158.0", "0.159.0", "0.160.0", "0.161.0",
                "0.164.0", "0.164.1", "1.0.0"
            })
    void chartMatchesTheTemplate(String version) {
        assertThat(settings(ChartSupervisorFile.render(version))).isEqualTo(template(version));
    }

    @Test
    void chartStartsTheSupervisorAsTheLinuxInstallerDoes() {
        String script = "supervisor-environment.sh";
        String arguments = "--feature-gates=${env:MYRIARCH_FEATURE_GATES:-}";

        assertThat(Path.of("deploy/charts/myriarch-collector/files", script))
                .hasSameTextualContentAs(Path.of("deploy/templates", script));
        assertThat(ChartSupervisorFile.render(OLDEST_VERSION)).contains(arguments);
        assertThat(SupervisorFile.render(OLDEST_VERSION, Map.of("SITE_ID", "1")))
                .contains(arguments);
    }
}
