package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.ChartMode;
import dev.myriarch.fleet.blueprint.entry.ChartNeeds;
import dev.myriarch.fleet.blueprint.entry.ChartNeeds.Preset;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.stream.Collectors;

/** The Helm values that catalogue entries need, by workload. Not thread-safe. */
public final class ChartValues {
    private final Map<ChartMode, Workload> workloads = new EnumMap<>(ChartMode.class);

    private record Workload(SequencedSet<Preset> presets, SequencedSet<String> secrets) {}

    /** For an entry with its defaults, in its usual workload; empty if it needs no values. */
    static Optional<String> of(CatalogueEntry entry, InstanceName name) {
        ChartValues values = new ChartValues();
        ChartMode usual =
                entry.configuration()
                        .chart()
                        .preset()
                        .map(preset -> preset.modes().getFirst())
                        .orElse(ChartMode.GATEWAY);
        values.add(usual, entry, name, Map.of());
        return values.yaml();
    }

    /**
     * The values for the workloads that the blueprint's fleets select. If they select none, only an
     * entry that is made for Kubernetes has values.
     */
    public static Optional<String> of(Snapshot snapshot, AdditionRequest request) {
        List<ChartMode> modes = FleetWorkloads.of(snapshot, request.blueprint());
        if (modes.isEmpty()) {
            return request.entry()
                    .configuration()
                    .chart()
                    .preset()
                    .filter(preset -> preset.parameters().isEmpty())
                    .flatMap(_ -> of(request.entry(), request.name()));
        }
        ChartValues values = new ChartValues();
        modes.forEach(mode -> values.add(mode, request));
        return values.yaml();
    }

    public void add(ChartMode mode, AdditionRequest request) {
        add(
                mode,
                request.entry(),
                request.name(),
                ParameterValues.resolve(request.entry(), request.name(), request.values()));
    }

    /** A preset is left out where the chart would refuse it; {@link AdditionPlanner} has a note. */
    private void add(
            ChartMode mode, CatalogueEntry entry, InstanceName name, Map<String, Value> values) {
        ChartNeeds needs = entry.configuration().chart();
        Workload workload = workload(mode);
        needs.preset()
                .filter(each -> each.modes().contains(mode))
                .ifPresent(workload.presets()::add);
        for (ChartNeeds.Secret secret : needs.secrets()) {
            if (secret.with().map(key -> isChanged(entry, key, values)).orElse(true)) {
                workload.secrets().add(name.expand(secret.variable()));
            }
        }
    }

    private static boolean isChanged(CatalogueEntry entry, String key, Map<String, Value> values) {
        return entry.parameters().stream()
                .filter(each -> each.name().equals(key))
                .anyMatch(each -> !values.getOrDefault(key, each.value()).equals(each.value()));
    }

    /** The variables whose values the user passes to Helm. */
    public List<String> secrets(ChartMode mode) {
        return List.copyOf(workload(mode).secrets());
    }

    /** The keys below {@code workloads.MODE}; empty for none. */
    public String yaml(ChartMode mode) {
        Workload workload = workload(mode);
        String presets =
                workload.presets().stream().map(ChartValues::yaml).collect(Collectors.joining());
        String secrets =
                workload.secrets().stream()
                        .map(name -> name + ": \"\"\n")
                        .collect(Collectors.joining());
        String passed =
                "# Leave these empty, and pass each with --set-file workloads.%s.secretEnv.NAME=FILE.\n"
                        .formatted(mode.text());
        return section("presets", presets)
                + section("secretEnv", secrets.isEmpty() ? "" : passed + secrets);
    }

    private Optional<String> yaml() {
        String all =
                List.copyOf(workloads.keySet()).stream()
                        .map(mode -> section(mode.text(), yaml(mode)))
                        .collect(Collectors.joining());
        return Optional.of(section("workloads", all)).filter(text -> !text.isEmpty());
    }

    private static String yaml(Preset preset) {
        StringBuilder out = new StringBuilder();
        preset.mounts()
                .forEach((path, source) ->
                        out.append(
                                "# Mounts %s of the node at %s, read-only.\n"
                                        .formatted(source, path)));
        for (ChartNeeds.Rule rule : preset.rules()) {
            out.append(
                    "# May %s%s: %s.\n"
                            .formatted(
                                    String.join(", ", rule.verbs()),
                                    rule.group().isEmpty() ? "" : " in " + rule.group(),
                                    String.join(", ", rule.resources())));
        }
        return out + preset.name() + ": {enabled: true}\n";
    }

    private static String section(String key, String block) {
        return block.isEmpty() ? "" : key + ":\n" + block.indent(2);
    }

    private Workload workload(ChartMode mode) {
        return workloads.computeIfAbsent(
                mode, _ -> new Workload(new LinkedHashSet<>(), new LinkedHashSet<>()));
    }
}
