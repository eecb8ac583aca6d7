package dev.myriarch.delivery.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.entry.ChartNeeds;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.testing.ProcessUnderTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The objects that the real Helm makes of the collector chart. */
record RenderedChart(List<Value> objects) {
    /** Installs Helm if it is missing, and turns the command's installation into a rendering. */
    private static final String PRELUDE =
            """
            set -euo pipefail
            . scripts/lib.sh
            use_helm
            export MYRIARCH_CHECKOUT=$PWD
            helm() { "$HELM" template --kube-version 1.37.0 "${@:3}"; }
            cd "$1"
            """;

    /**
     * @param command as {@link ChartCommand} writes it
     */
    static RenderedChart of(Path folder, String command, Map<String, String> environment) {
        List<String> bash = List.of("bash", "-c", PRELUDE + command, "helm", folder.toString());
        try (ProcessUnderTest helm = ProcessUnderTest.start(bash, Path.of("."), environment)) {
            assertThat(helm.awaitEnd(Duration.ofMinutes(10))).as("%s", helm.errors()).isZero();
            return new RenderedChart(
                    YamlReader.read(String.join("\n", helm.output()), YamlLimits.defaults())
                            .stream()
                            .map(YamlNode::toValue)
                            .toList());
        }
    }

    Pod pod(String workload) {
        Value spec =
                object(workload, "DaemonSet", "StatefulSet").findFirst().orElseThrow().at("spec");
        String supervisor =
                text(
                        object(workload, "ConfigMap")
                                .findFirst()
                                .orElseThrow()
                                .at("data")
                                .at("supervisor.yaml"));
        Map<String, String> attributes = new HashMap<>();
        YamlReader.read(supervisor, YamlLimits.defaults())
                .getFirst()
                .toValue()
                .at("agent")
                .at("description")
                .at("non_identifying_attributes")
                .entriesOrEmpty()
                .forEach((key, value) -> attributes.put(key, text(value)));
        Set<String> permissions = new TreeSet<>();
        for (Value rule :
                object(workload, "ClusterRole")
                        .flatMap(role -> role.at("rules").elementsOrEmpty().stream())
                        .toList()) {
            for (String group : rule.at("apiGroups").textsOrEmpty()) {
                permissions.addAll(
                        permissions(
                                new ChartNeeds.Rule(
                                        group,
                                        rule.at("resources").textsOrEmpty(),
                                        rule.at("verbs").textsOrEmpty())));
            }
        }
        return new Pod(spec, attributes, permissions);
    }

    static List<String> permissions(ChartNeeds.Rule rule) {
        return rule.resources().stream()
                .flatMap(resource ->
                        rule.verbs().stream()
                                .map(verb -> verb + " " + rule.group() + "/" + resource))
                .toList();
    }

    private Stream<Value> object(String name, String... kinds) {
        return objects.stream()
                .filter(each -> List.of(kinds).contains(text(each.at("kind"))))
                .filter(each ->
                        text(each.at("metadata").at("name")).replaceFirst(".*:", "").equals(name));
    }

    static String text(Value value) {
        return value instanceof Value.Text(String text) ? text : "";
    }

    /**
     * @param workload the spec of its DaemonSet or StatefulSet
     * @param attributes those that the chart makes it report
     * @param permissions each as verb, API group and resource
     */
    record Pod(Value workload, Map<String, String> attributes, Set<String> permissions) {
        List<String> variables() {
            return container().at("env").elementsOrEmpty().stream()
                    .map(each -> text(each.at("name")))
                    .toList();
        }

        /** The node's directories, by their read-only path in the pod. */
        Map<String, String> hostMounts() {
            Map<String, String> mounts = new TreeMap<>();
            for (Value mount : container().at("volumeMounts").elementsOrEmpty()) {
                String source = text(volume(mount).at("hostPath").at("path"));
                if (!source.isEmpty() && mount.at("readOnly").equals(Value.of(true))) {
                    mounts.put(text(mount.at("mountPath")), source);
                }
            }
            return mounts;
        }

        /** Writable paths that outlive the pod. A volume that the pod does not list is a claim. */
        List<String> persistentMounts() {
            return container().at("volumeMounts").elementsOrEmpty().stream()
                    .filter(mount -> !mount.at("readOnly").equals(Value.of(true)))
                    .filter(mount -> !volume(mount).entriesOrEmpty().containsKey("emptyDir"))
                    .map(mount -> text(mount.at("mountPath")))
                    .toList();
        }

        List<String> probe() {
            return container().at("readinessProbe").at("exec").at("command").textsOrEmpty();
        }

        boolean hasApiToken() {
            return spec().at("automountServiceAccountToken").equals(Value.of(true));
        }

        private Value volume(Value mount) {
            return spec().at("volumes").elementsOrEmpty().stream()
                    .filter(each -> each.at("name").equals(mount.at("name")))
                    .findFirst()
                    .orElse(Value.ofNull());
        }

        private Value container() {
            return spec().at("containers").elementsOrEmpty().getFirst();
        }

        private Value spec() {
            return workload.at("template").at("spec");
        }
    }
}
