package dev.myriarch.myrctl.adopt;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.adopt.PodSettings.Argument;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The containers of Kubernetes workloads, by the ConfigMaps that they mount. Immutable. */
public final class Workloads {
    private final List<Mount> mounts;

    /**
     * @param namespace empty when the manifest has none
     */
    private record Mount(String namespace, String configMap, PodSettings pod) {}

    private Workloads(List<Mount> mounts) {
        this.mounts = mounts;
    }

    static Workloads of(Stream<Value> objects) {
        return new Workloads(objects.flatMap(each -> mountsOf(each).stream()).toList());
    }

    public static Workloads join(List<Workloads> parts) {
        return new Workloads(parts.stream().flatMap(each -> each.mounts.stream()).toList());
    }

    private static List<Mount> mountsOf(Value object) {
        String namespace = Texts.of(object.at("metadata").at("namespace"));
        Value pod = pod(object);
        Map<String, Set<Value>> volumes = new LinkedHashMap<>();
        for (Value volume : pod.at("volumes").elementsOrEmpty()) {
            configMaps(volume)
                    .forEach(name ->
                            volumes.computeIfAbsent(name, _ -> new HashSet<>())
                                    .add(volume.at("name")));
        }
        List<Mount> found = new ArrayList<>();
        volumes.forEach((name, own) ->
                inPod(pod, own).forEach(each -> found.add(new Mount(namespace, name, each))));
        return found;
    }

    private static Value pod(Value object) {
        Value spec = object.at("spec");
        Value owner = spec.at("jobTemplate") instanceof Value.Mapping job ? job.at("spec") : spec;
        return owner.at("template") instanceof Value.Mapping template ? template.at("spec") : spec;
    }

    /** A native sidecar is an init container. */
    private static List<Value> containers(Value pod) {
        List<Value> containers = new ArrayList<>(pod.at("containers").elementsOrEmpty());
        containers.addAll(pod.at("initContainers").elementsOrEmpty());
        return containers;
    }

    /** One for each collector that mounts the ConfigMap. */
    List<PodSettings> running(Value configMap) {
        String name = Texts.of(configMap.at("metadata").at("name"));
        String namespace = Texts.of(configMap.at("metadata").at("namespace"));
        return mounts.stream()
                .filter(each -> each.configMap().equals(name))
                .filter(each ->
                        each.namespace().equals(namespace)
                                || each.namespace().isEmpty()
                                || namespace.isEmpty())
                .map(Mount::pod)
                .toList();
    }

    private static List<PodSettings> inPod(Value pod, Set<Value> volumes) {
        List<Value> mounting =
                containers(pod).stream().filter(each -> !mounts(each, volumes).isEmpty()).toList();
        // Beside a container with --config, the others reload or copy the file.
        List<Value> collectors = mounting.stream().filter(Workloads::namesConfiguration).toList();
        return (collectors.isEmpty() ? mounting : collectors)
                .stream().map(each -> settings(each, mounts(each, volumes))).toList();
    }

    private static Stream<String> configMaps(Value volume) {
        return Stream.concat(
                        Stream.of(volume),
                        volume.at("projected").at("sources").elementsOrEmpty().stream())
                .map(each -> Texts.of(each.at("configMap").at("name")))
                .filter(name -> !name.isEmpty());
    }

    private static boolean namesConfiguration(Value container) {
        return PodSettings.arguments(container).stream()
                .anyMatch(each -> each.flag().equals("--config"));
    }

    private static List<String> mounts(Value container, Set<Value> volumes) {
        return container.at("volumeMounts").elementsOrEmpty().stream()
                .filter(each -> volumes.contains(each.at("name")))
                .map(each -> Texts.of(each.at("mountPath")).replaceFirst("/$", ""))
                .toList();
    }

    private static PodSettings settings(Value container, List<String> ownMounts) {
        List<Argument> arguments = new ArrayList<>(PodSettings.arguments(container));
        arguments.stream()
                .filter(each -> each.flag().equals("--config") && isBelow(each.value(), ownMounts))
                .findFirst()
                .ifPresent(arguments::remove);
        PodSettings all = PodSettings.of(container, arguments);
        return new PodSettings(
                arguments,
                all.variables(),
                all.variableSources(),
                all.mounts().stream()
                        .filter(each -> !ownMounts.contains(each.replaceFirst("/$", "")))
                        .toList(),
                all.image());
    }

    private static boolean isBelow(String location, List<String> mounts) {
        String path = location.replaceFirst("^file:", "") + "/";
        return mounts.stream().anyMatch(each -> path.startsWith(each + "/"));
    }
}
