package dev.myriarch.delivery.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Skip;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The supervisor file that users get from the collector chart. */
final class ChartSupervisorFile {
    private ChartSupervisorFile() {}

    /** Renders the gateway example with the Helm that scripts/checks/charts uses. */
    static String render(String version) {
        String script =
                """
                set -euo pipefail
                . scripts/lib.sh
                (use_helm) || exit 77
                use_helm
                "$HELM" template test deploy/charts/myriarch-collector --kube-version 1.37.0 \
                  -f deploy/charts/examples/myriarch-collector/gateway.yaml \
                  --set "supervisor.tag=$1,collector.tag=$1"
                """;
        List<String> command = List.of("bash", "-c", script, "helm", version);
        try (ProcessUnderTest helm = ProcessUnderTest.start(command, Path.of("."), Map.of())) {
            int status = helm.awaitEnd(Duration.ofMinutes(10));
            Skip.unless(status != 77, ChartSupervisorFile.class, "no Helm: " + helm.errors());
            assertThat(status).as("%s", helm.errors()).isZero();
            return YamlReader.read(String.join("\n", helm.output()), YamlLimits.defaults()).stream()
                    .map(YamlNode::toValue)
                    .filter(object -> ApiClient.text(object, "kind").equals("ConfigMap"))
                    .map(object -> (Value.Mapping) ApiClient.at(object, "data").orElseThrow())
                    .map(data -> data.entries().get("supervisor.yaml"))
                    .map(file -> ((Value.Text) file).value())
                    .findFirst()
                    .orElseThrow();
        }
    }
}
