package dev.myriarch.delivery.rollout.expectation;

import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides which declarations hold for an agent: those that the revision it ran lacks, for the
 * components that its change touches. ADR 0028 has the reasons. Pure.
 */
public final class ExpectationRules {
    private ExpectationRules() {}

    /**
     * @param declared all that the target revision has for the fleet
     * @param history the fleet's earlier revisions, the newest first; read only as far as needed
     * @param upstream the same for each fleet that it waits for, rendered for the same agent
     * @param isRevert an operator has asked for an earlier revision
     */
    public static Expectations of(
            ConfigChange change,
            List<Declaration> declared,
            List<Supplier<RenderedRevision>> history,
            List<List<Supplier<RenderedRevision>>> upstream,
            boolean isRevert) {
        if (change.from().isEmpty() || change.from().equals(change.to())) {
            return Expectations.NONE;
        }
        List<RenderedRevision> newer =
                read(history).takeWhile(each -> !each.hash().equals(change.from())).toList();
        List<RenderedRevision> missed = newer.stream().filter(RenderedRevision::isGood).toList();
        boolean isLenient =
                isRevert || missed.stream().anyMatch(each -> each.hash().equals(change.to()));
        List<Supplier<RenderedRevision>> older = history.subList(newer.size(), history.size());
        if (older.isEmpty()) {
            // No known revision renders the agent's old configuration, so it may come from another
            // fleet. This fleet's completed rollouts and declarations say nothing about what it
            // loses.
            List<Declaration> open =
                    isRevert
                            ? declared
                            : Declaration.without(declared, declarations(missed.stream()));
            return new Expectations(List.of(), touched(change, open), List.of(), isRevert);
        }
        List<Declaration> ran = older.getFirst().get().declarations();
        Optional<RenderedRevision> restored = restored(change, older, isRevert);

        // An undo brings back the declarations that the change had deleted or edited.
        List<Declaration> added = Declaration.without(declared, ran);
        List<Declaration> own =
                isRevert ? List.of() : Declaration.without(added, declarations(restored.stream()));
        List<DeclarationTimeline> timelines =
                timelines(
                        new RenderedRevision(change.to(), change.after(), declared, false),
                        history,
                        upstream);
        List<Declaration> addedAgain =
                own.stream().flatMap(each -> addedAgain(each, change, timelines)).toList();
        List<Declaration> required =
                netEffects(change, touched(change, own)).stream()
                        .filter(each -> !addedAgain.contains(each))
                        .toList();
        List<Declaration> possible =
                Declaration.without(
                        Stream.concat(added.stream(), declarations(missed.stream()).stream())
                                .toList(),
                        Stream.concat(ran.stream(), own.stream()).toList());
        List<Declaration> undone =
                restored.map(target ->
                                Declaration.without(
                                        declarations(
                                                read(older)
                                                        .takeWhile(each ->
                                                                !each.hash().equals(change.to()))),
                                        target.declarations()))
                        .orElseGet(() ->
                                Declaration.without(ran, declared).stream()
                                        .filter(each -> isRevert || isUndone(each, change, older))
                                        .toList());
        List<Declaration> reverted =
                Declaration.without(Declaration.without(ran, declared), undone).stream()
                        .filter(each -> isRevertedFactor(each, change, timelines))
                        .toList();
        return new Expectations(
                Stream.concat(
                                required.stream(),
                                own.stream().filter(each -> change.leavesUnused(each.effect())))
                        .toList(),
                Stream.concat(touched(change, possible).stream(), atExporters(change, required))
                        .toList(),
                touched(change, undone).stream()
                        .filter(each -> !has(required, each.effect(), DeclaredEffect.Type.FACTOR))
                        .toList(),
                touched(change, reverted),
                isLenient || restored.isPresent());
    }

    /**
     * The same for an agent that catches up. If the fleet no longer keeps its revision, it may have
     * missed any declaration.
     */
    public static Expectations ofCatchUp(
            ConfigChange change,
            List<Declaration> declared,
            List<Supplier<RenderedRevision>> history,
            List<List<Supplier<RenderedRevision>>> upstream,
            boolean isRevert) {
        boolean isKept = read(history).anyMatch(each -> each.hash().equals(change.from()));
        return of(change, declared, isKept ? history : List.of(), upstream, isRevert).lenient();
    }

    /** The revision that the change returns to. For a commit, only the last good one counts. */
    private static Optional<RenderedRevision> restored(
            ConfigChange change, List<Supplier<RenderedRevision>> older, boolean isRevert) {
        return read(older)
                .filter(each ->
                        isRevert
                                ? each.hash().equals(change.to())
                                : each.isGood() && !each.hash().equals(change.from()))
                .findFirst()
                .filter(each -> each.hash().equals(change.to()));
    }

    /**
     * Tells a {@code git revert} from a change that also deletes an old declaration. If the
     * revision before the declaration is no longer kept, it may be either.
     */
    private static boolean isUndone(
            Declaration deleted, ConfigChange change, List<Supplier<RenderedRevision>> older) {
        List<ComponentSignal> keys = change.touched(deleted.effect());
        return !keys.isEmpty()
                && read(older)
                        .filter(each ->
                                each.isGood()
                                        && !Declaration.without(
                                                        List.of(deleted), each.declarations())
                                                .isEmpty())
                        .findFirst()
                        .map(earlier ->
                                keys.stream()
                                        .allMatch(key -> change.restores(key, earlier.config())))
                        .orElse(true);
    }

    /** One for each touched signal. A pipeline change needs no test: it excuses only itself. */
    private static List<Declaration> touched(ConfigChange change, List<Declaration> all) {
        return all.stream()
                .flatMap(each ->
                        each.effect().type().isMeasured()
                                ? change.touched(each.effect()).stream()
                                        .map(key -> each.withSignal(key.signal()))
                                : Stream.of(each))
                .toList();
    }

    /** An exporter's factor includes the processors of its own change, but not those of another. */
    private static Stream<Declaration> atExporters(
            ConfigChange change, List<Declaration> required) {
        List<Declaration> factors =
                required.stream()
                        .filter(each -> each.effect().type() == DeclaredEffect.Type.FACTOR)
                        .toList();
        return factors.stream()
                .filter(each -> key(each.effect()).component().kind() == FlowComponentKind.EXPORTER)
                .flatMap(exporter ->
                        factors.stream()
                                .filter(each ->
                                        !each.change().equals(exporter.change())
                                                && change.isProcessorBefore(
                                                        key(each.effect()), key(exporter.effect())))
                                .map(each ->
                                        new Declaration(
                                                each.change(),
                                                DeclaredEffect.of(
                                                        exporter.effect().component(),
                                                        exporter.effect().signal(),
                                                        each.effect().bounds()),
                                                each.file(),
                                                each.line())))
                .distinct();
    }

    /** Of a measured effect after {@link #touched}. */
    private static ComponentSignal key(DeclaredEffect effect) {
        return new ComponentSignal(effect.component(), effect.signal().orElseThrow());
    }

    /**
     * Finds a processor that one revision removed as declared, and a later one added again. Adding
     * it needs no declaration, so only the revisions in between show this.
     *
     * @return the removal for each signal in which the processor is back
     */
    private static Stream<Declaration> addedAgain(
            Declaration declared, ConfigChange change, List<DeclarationTimeline> timelines) {
        DeclaredEffect effect = declared.effect();
        if (effect.type() != DeclaredEffect.Type.REMOVED
                || effect.component().kind() != FlowComponentKind.PROCESSOR) {
            return Stream.empty();
        }
        return change.touched(effect).stream()
                .filter(change.after()::has)
                .filter(key ->
                        timelines.stream().anyMatch(each -> each.showsRemoval(declared, key)))
                .map(key -> declared.withSignal(key.signal()));
    }

    private static boolean isRevertedFactor(
            Declaration deleted, ConfigChange change, List<DeclarationTimeline> timelines) {
        return deleted.effect().type() == DeclaredEffect.Type.FACTOR
                && !change.touched(deleted.effect()).isEmpty()
                && timelines.stream().anyMatch(each -> each.showsRevert(deleted));
    }

    private static List<DeclarationTimeline> timelines(
            RenderedRevision target,
            List<Supplier<RenderedRevision>> history,
            List<List<Supplier<RenderedRevision>>> upstream) {
        List<Supplier<RenderedRevision>> own = new ArrayList<>(history);
        own.addFirst(() -> target);
        return Stream.concat(Stream.of(own), upstream.stream())
                .map(DeclarationTimeline::new)
                .toList();
    }

    /** One rollout can carry the changes that add, alter and remove a component. */
    private static List<Declaration> netEffects(ConfigChange change, List<Declaration> all) {
        return all.stream()
                .filter(each ->
                        !each.effect().type().isMeasured()
                                || !isOvertaken(change, each.effect(), all))
                .toList();
    }

    private static boolean isOvertaken(
            ConfigChange change, DeclaredEffect effect, List<Declaration> all) {
        ComponentSignal key = key(effect);
        boolean isNew = has(all, effect, DeclaredEffect.Type.NEW);
        boolean isRemoved = has(all, effect, DeclaredEffect.Type.REMOVED);
        if (effect.type() == DeclaredEffect.Type.FACTOR) {
            // A pipeline without a processor passes everything on, so its factors still apply.
            return key.component().kind() != FlowComponentKind.PROCESSOR
                    && ((isNew && !change.before().has(key))
                            || (isRemoved && !change.after().has(key)));
        }
        return isNew
                && isRemoved
                && (effect.type() == DeclaredEffect.Type.NEW ? change.before() : change.after())
                        .has(key);
    }

    private static boolean has(
            List<Declaration> all, DeclaredEffect subject, DeclaredEffect.Type type) {
        return all.stream()
                .map(Declaration::effect)
                .anyMatch(each ->
                        each.type() == type && each.isAbout(subject.component(), subject.signal()));
    }

    private static Stream<RenderedRevision> read(List<Supplier<RenderedRevision>> revisions) {
        return revisions.stream().map(Supplier::get);
    }

    private static List<Declaration> declarations(Stream<RenderedRevision> revisions) {
        return revisions.flatMap(each -> each.declarations().stream()).toList();
    }
}
