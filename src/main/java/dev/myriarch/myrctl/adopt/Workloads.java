package dev.myriarch.myrctl.adopt;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.adopt.PodSettings.Argument;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the containers that run a ConfigMap, among the objects of one file. Immutable. */
final class Workloads {
    private final List<Value> objects;

    Workloads(List<Value> objects) {
        this.objects = objects.stream().filter(each -> !containers(pod(each)).isEmpty()).toList();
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
        Value metadata = configMap.at("metadata");
        List<PodSettings> found = new ArrayList<>();
        for (Value object : objects) {
            Value namespace = object.at("metadata").at("namespace");
            if (namespace.equals(metadata.at("namespace"))
                    || namespace instanceof Value.Null
                    || metadata.at("namespace") instanceof Value.Null) {
                found.addAll(inPod(pod(object), metadata.at("name")));
            }
        }
        return found;
    }

    private static List<PodSettings> inPod(Value pod, Value name) {
        Set<Value> volumes =
                pod.at("volumes").elementsOrEmpty().stream()
                        .filter(each -> isOf(each, name))
                        .map(each -> each.at("name"))
                        .collect(Collectors.toSet());
        List<Value> mounting =
                containers(pod).stream().filter(each -> !mounts(each, volumes).isEmpty()).toList();
        // Beside a container with --config, the others reload or copy the file.
        List<Value> collectors = mounting.stream().filter(Workloads::namesConfiguration).toList();
        return (collectors.isEmpty() ? mounting : collectors)
                .stream().map(each -> settings(each, mounts(each, volumes))).toList();
    }

    private static boolean isOf(Value volume, Value name) {
        List<Value> sources =
                new ArrayList<>(volume.at("projected").at("sources").elementsOrEmpty());
        sources.add(volume);
        return name instanceof Value.Text
                && sources.stream().anyMatch(each -> each.at("configMap").at("name").equals(name));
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
