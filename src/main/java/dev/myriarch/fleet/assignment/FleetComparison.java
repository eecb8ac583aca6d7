package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.assignment.FleetChange.Program;
import dev.myriarch.fleet.assignment.FleetChange.Setting;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Inventory;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.PromotionOrder;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares what two revisions give the agents of a fleet. For a fleet without agents it compares
 * the declarations. Thread-safe.
 */
public final class FleetComparison {
    /**
     * Differing pairs of configurations whose settings are compared; further ones count as a whole.
     */
    private static final int MAX_PAIRS = 1_000;

    private static final String ABSENT = "";

    private final FleetRenderer renderer;

    public FleetComparison(FleetRenderer renderer) {
        this.renderer = renderer;
    }

    /**
     * What changes for the agents that the fleet has now.
     *
     * @param fleet its present name
     */
    public FleetChange ofAgents(String fleet, FleetSource before, FleetSource after) {
        Set<Setting> listed = new HashSet<>();
        return withVersions(
                rendered(fleet, before, after, listed)
                        .orElseGet(() -> differences(declared(before), declared(after))),
                listed,
                before,
                after);
    }

    /** The same, or else what could change for an agent that joins later. */
    public FleetChange ofAnyAgent(String fleet, FleetSource before, FleetSource after) {
        Set<Setting> listed = new HashSet<>();
        Optional<Set<Setting>> rendered = rendered(fleet, before, after, listed);
        Set<Setting> settings =
                new HashSet<>(
                        rendered.orElseGet(
                                () -> differences(inventories(before), inventories(after))));
        if (rendered.filter(each -> !each.isEmpty()).isEmpty()) {
            settings.addAll(differences(declared(before), declared(after)));
        }
        return withVersions(settings, listed, before, after);
    }

    private static FleetChange withVersions(
            Set<Setting> found, Set<Setting> listed, FleetSource before, FleetSource after) {
        Set<Setting> settings = new HashSet<>(found);
        Map<Program, String> versions = new EnumMap<>(Program.class);
        for (Program program : Program.values()) {
            String from = program.in(before.fleet());
            String to = program.in(after.fleet());
            if (!from.equals(to)) {
                settings.add(Setting.of(program, from, to));
                versions.put(program, to);
            }
        }
        return FleetChange.of(settings, listed, versions);
    }

    /**
     * Empty when no agent has a configuration in both revisions or loses it.
     *
     * @param listed receives the results of {@link #compareListed}
     */
    private Optional<Set<Setting>> rendered(
            String fleet, FleetSource before, FleetSource after, Set<Setting> listed) {
        Set<Setting> settings = new HashSet<>();
        Set<List<ConfigHash>> pairs = new HashSet<>();
        boolean isCompared = false;
        for (Iterator<Agent> members = renderer.members(fleet).iterator(); members.hasNext(); ) {
            Agent agent = members.next();
            if (!before.selects(agent)
                    || !(renderer.render(before, agent) instanceof RenderResult.Rendered from)) {
                continue;
            }
            isCompared = true;
            if (!(renderer.render(after, agent) instanceof RenderResult.Rendered to)) {
                settings.add(Setting.of("renders", "true", "false"));
            } else if (!from.hash().equals(to.hash())
                    && pairs.add(List.of(from.hash(), to.hash()))) {
                Set<Setting> own = new HashSet<>();
                if (pairs.size() <= MAX_PAIRS) {
                    Value had = FleetRenderer.tree(from);
                    Value has = FleetRenderer.tree(to);
                    compare("", had, has, own);
                    compareLists("", had, has, listed);
                }
                settings.addAll(
                        own.isEmpty()
                                ? Set.of(Setting.of("text", from.hash().hex(), to.hash().hex()))
                                : own);
            }
        }
        return isCompared ? Optional.of(settings) : Optional.empty();
    }

    private static void compare(String path, Value from, Value to, Set<Setting> settings) {
        if (from.equals(to)) {
            return;
        }
        List<Value> before = from.elementsOrEmpty();
        List<Value> after = to.elementsOrEmpty();
        int known = settings.size();
        Set<String> keys = new HashSet<>(from.entriesOrEmpty().keySet());
        keys.addAll(to.entriesOrEmpty().keySet());
        for (String key : keys) {
            boolean hadKey = from.entriesOrEmpty().containsKey(key);
            if (hadKey != to.entriesOrEmpty().containsKey(key)) {
                settings.add(presence(path + "::" + key, hadKey));
            }
            compare(path + "::" + key, from.at(key), to.at(key), settings);
        }
        if (before.size() == after.size()) {
            for (int index = 0; index < before.size(); index++) {
                compare(path + "::" + index, before.get(index), after.get(index), settings);
            }
        } else {
            // An inserted element moves the others, which do not change by that.
            compareMembers(path, before, after, true, settings);
            compareMembers(path, after, before, false, settings);
        }
        if (settings.size() == known) {
            settings.add(Setting.of(path, Json.write(from), Json.write(to)));
        }
    }

    /**
     * The elements that the other list lacks. They count by index too, so that a later edit of an
     * inserted element replaces its value.
     */
    private static void compareMembers(
            String path,
            List<Value> own,
            List<Value> other,
            boolean isRemoved,
            Set<Setting> settings) {
        Set<Value> kept = new HashSet<>(other);
        for (int index = 0; index < own.size(); index++) {
            Value each = own.get(index);
            if (!kept.contains(each)) {
                settings.add(presence(path + "::" + Json.write(each), isRemoved));
                compare(
                        path + "::" + index,
                        isRemoved ? each : Value.ofNull(),
                        isRemoved ? Value.ofNull() : each,
                        settings);
            }
        }
    }

    private static void compareLists(String path, Value from, Value to, Set<Setting> settings) {
        if (from.equals(to)) {
            return;
        }
        Set<String> keys = new HashSet<>(from.entriesOrEmpty().keySet());
        keys.addAll(to.entriesOrEmpty().keySet());
        keys.forEach(key -> compareLists(path + "::" + key, from.at(key), to.at(key), settings));
        Map<String, Set<String>> had = listed(path, from.elementsOrEmpty(), new HashMap<>());
        Map<String, Set<String>> has = listed(path, to.elementsOrEmpty(), new HashMap<>());
        compareListed(had, has, true, settings);
        compareListed(has, had, false, settings);
    }

    /** The scalars in these elements of a list, by their path without indexes. */
    private static Map<String, Set<String>> listed(
            String path, List<Value> elements, Map<String, Set<String>> found) {
        for (Value each : elements) {
            each.entriesOrEmpty()
                    .forEach((key, value) -> listed(path + "::" + key, List.of(value), found));
            listed(path, each.elementsOrEmpty(), found);
            if (each.entriesOrEmpty().isEmpty() && each.elementsOrEmpty().isEmpty()) {
                found.computeIfAbsent(path, _ -> new HashSet<>()).add(Json.write(each));
            }
        }
        return found;
    }

    /**
     * The scalars that the other list lacks, so that a fix is recognized after its element has
     * moved. Their absence is named after what stands in their place: a third value is no return to
     * the first.
     */
    private static void compareListed(
            Map<String, Set<String>> own,
            Map<String, Set<String>> other,
            boolean isRemoved,
            Set<Setting> settings) {
        own.forEach((path, values) -> {
            Set<String> theirs = other.getOrDefault(path, Set.of());
            String instead =
                    Sha256.hex(
                            theirs.stream()
                                    .filter(each -> !values.contains(each))
                                    .sorted()
                                    .collect(Collectors.joining(",")));
            values.stream()
                    .filter(each -> !theirs.contains(each))
                    .forEach(each ->
                            settings.add(
                                    Setting.of(
                                            path + " has " + each,
                                            isRemoved ? "present" : instead,
                                            isRemoved ? instead : "present")));
        });
    }

    private static Setting presence(String path, boolean wasPresent) {
        return Setting.of(path, wasPresent ? "present" : ABSENT, wasPresent ? ABSENT : "present");
    }

    private static Map<String, String> declared(FleetSource source) {
        return PromotionOrder.declarations(source.revision(), source.fleet()).entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> Json.write(each.getValue())));
    }

    private static Map<String, String> inventories(FleetSource source) {
        return source.revision().inventories().stream()
                .map(Inventory::meta)
                .collect(Collectors.toMap(ObjectMeta::key, ObjectMeta::contentHash));
    }

    private static Set<Setting> differences(Map<String, String> before, Map<String, String> after) {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(key -> !Objects.equals(before.get(key), after.get(key)))
                .map(key ->
                        Setting.of(
                                key,
                                before.getOrDefault(key, ABSENT),
                                after.getOrDefault(key, ABSENT)))
                .collect(Collectors.toSet());
    }
}
