package dev.myriarch.fleet.gitops.validate;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.SourceMarkConfig;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.gitops.model.ChangeObject;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.lib.base.Nearest;
import dev.myriarch.platform.domain.IssueCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the names in {@code Change} objects. An unknown name is only a warning: an old declaration
 * must not reject the commit that deletes its fleet or component. Confined to one check.
 */
final class ChangeCheck {
    /** A rollout stores those of its fleet. */
    private static final int MAX_PER_FLEET = 1000;

    /** After these, the blueprint may rightly lack the component. */
    private static final Set<DeclaredEffect.Type> REMOVALS =
            Set.of(
                    DeclaredEffect.Type.REMOVED,
                    DeclaredEffect.Type.LEAVES_PATH,
                    DeclaredEffect.Type.CLOSED_ADDRESS);

    private final Snapshot snapshot;
    private final Issues issues;
    private final Map<String, Integer> counts = new HashMap<>();
    private final Set<ComponentRef> removed;

    private ChangeCheck(Snapshot snapshot, Issues issues) {
        this.snapshot = snapshot;
        this.issues = issues;
        removed =
                snapshot.changes().stream()
                        .flatMap(each -> each.effects().stream())
                        .filter(each -> REMOVALS.contains(each.type()))
                        .map(DeclaredEffect::component)
                        .collect(Collectors.toSet());
    }

    static void check(
            Snapshot snapshot, UnknownAfterErrors doubts, TimeBudget budget, Issues issues) {
        ChangeCheck check = new ChangeCheck(snapshot, issues);
        for (ChangeObject change : snapshot.changes()) {
            if (budget.isExceeded()) {
                issues.error(
                        IssueCode.TIME_BUDGET_EXCEEDED,
                        change.meta().origin(),
                        RepositoryParser.TOO_LONG);
                return;
            }
            check.checkFleets(change, doubts);
            check.checkComponents(change);
        }
    }

    private void checkFleets(ChangeObject change, UnknownAfterErrors doubts) {
        for (int index = 0; index < change.fleets().size(); index++) {
            String name = change.fleets().get(index);
            Origin origin = change.meta().at("spec.fleets[" + index + "]");
            if (snapshot.fleet(name).isEmpty() && !doubts.mayExist(ObjectKind.FLEET, name)) {
                issues.warning(
                        IssueCode.DECLARATION_UNMATCHED,
                        origin,
                        "no fleet named \"%s\"; correct the name, or delete the Change if it is old"
                                .formatted(name));
            }
            if (counts.merge(name, change.effects().size(), Integer::sum) > MAX_PER_FLEET) {
                issues.error(
                        IssueCode.REPOSITORY_TOO_COMPLEX,
                        origin,
                        "the fleet %s has more than %d declared effects; delete those of completed changes"
                                .formatted(name, MAX_PER_FLEET));
            }
        }
    }

    private void checkComponents(ChangeObject change) {
        List<Blueprint> layers =
                change.fleets().stream()
                        .flatMap(name -> snapshot.fleet(name).stream())
                        .map(Fleet::blueprint)
                        .distinct()
                        .flatMap(name -> snapshot.blueprints().chain(name).stream())
                        .flatMap(chain -> chain.layers().stream())
                        .toList();
        List<Step> steps = layers.stream().flatMap(layer -> layer.steps().stream()).toList();
        List<String> ofSteps =
                steps.stream()
                        .flatMap(step -> StepEntries.bundled().processors(step).stream())
                        .toList();
        boolean marksSources = steps.stream().anyMatch(step -> step.inputs().containsKey("source"));
        List<ConfigNode.MapNode> configs =
                layers.stream()
                        .flatMap(layer ->
                                Stream.concat(
                                        Stream.of(layer.config()),
                                        layer.fragments().stream().map(Fragment::config)))
                        .toList();
        for (int index = 0; index < change.effects().size() && !configs.isEmpty(); index++) {
            ComponentRef component = change.effects().get(index).component();
            Optional<Set<String>> known = ids(configs, component.kind().text() + "s");
            if (component.kind() == FlowComponentKind.PROCESSOR) {
                known.ifPresent(ids -> ids.addAll(ofSteps));
            }
            if (known.isPresent()
                    && !(marksSources && component.id().endsWith(SourceMarkConfig.SUFFIX))
                    && !known.get().contains(component.id())
                    && !removed.contains(component)) {
                String hint = Nearest.hint(component.id(), known.get());
                issues.warning(
                        IssueCode.DECLARATION_UNMATCHED,
                        change.origin(index),
                        "the blueprints of its fleets have no %s %s%s"
                                .formatted(
                                        component.kind().text(),
                                        Quote.of(component.id()),
                                        hint.isEmpty()
                                                ? "; correct the ID, or delete the Change if it is old"
                                                : hint));
            }
        }
    }

    /** Empty if a template can produce further ones. */
    private static Optional<Set<String>> ids(List<ConfigNode.MapNode> configs, String section) {
        Set<String> ids = new TreeSet<>();
        for (ConfigNode node :
                configs.stream().flatMap(each -> each.find(List.of(section)).stream()).toList()) {
            if (node instanceof ConfigNode.MapNode map
                    && map.entries().values().stream()
                            .allMatch(each -> each.keyTemplate().isEmpty())) {
                ids.addAll(map.entries().keySet());
            } else if (!node.isNull()) {
                return Optional.empty();
            }
        }
        return Optional.of(ids);
    }
}
