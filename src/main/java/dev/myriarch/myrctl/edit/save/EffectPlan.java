package dev.myriarch.myrctl.edit.save;

import dev.myriarch.delivery.edit.draft.EditRejectedException;
import dev.myriarch.delivery.edit.draft.EditScope;
import dev.myriarch.delivery.edit.draft.FleetRendering;
import dev.myriarch.delivery.edit.draft.PageObject;
import dev.myriarch.delivery.edit.draft.TeamDirectory;
import dev.myriarch.delivery.rollout.expectation.ChangeDraft;
import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner;
import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner.Subject;
import dev.myriarch.delivery.rollout.expectation.RenderedRevision;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.gitops.model.ChangeObject.Drop;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.DeclaredEffect.Bounds;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.myrctl.declare.EffectNotes;
import dev.myriarch.myrctl.declare.MeasuredEffect;
import dev.myriarch.myrctl.pipeline.PipelineException;
import dev.myriarch.myrctl.pipeline.Replay;
import dev.myriarch.myrctl.pipeline.SampleDrops;
import dev.myriarch.myrctl.repo.DeclarationOptions;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The declarations of a save: what the configurations show, what the records measure, and what the
 * user states. Confined to one plan.
 */
final class EffectPlan {
    private static final Pattern NUMBERS =
            Pattern.compile("(\\d{0,9}\\.?\\d{1,9})(?: +to +(\\d{0,9}\\.?\\d{1,9}))?");

    private final DeclarationPlanner planner = new DeclarationPlanner();
    private final List<PageObject> rows = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final FleetRendering previewed;
    private final Map<ComponentSignal, MeasuredEffect> measured = new TreeMap<>();
    private SampleDrops sampled = SampleDrops.NONE;
    private final Map<String, String> stated;
    private final Set<String> named;

    /**
     * @param stated effects as typed, by the key of their row
     * @param named the sources and services that the user means to drop completely
     */
    EffectPlan(FleetRendering previewed, Map<String, String> stated, Set<String> named) {
        this.previewed = previewed;
        this.stated = stated;
        this.named = named;
    }

    /** Call it for each sample, before {@link #add}. */
    void measure(Value before, SampleRuns runs, SecretRedactor redactor) {
        Replay next = runs.replay(previewed.config());
        Replay old;
        try {
            old = runs.replay(before);
        } catch (PipelineException _) {
            // The earlier configuration cannot run the records, as when only the draft has their
            // source. The review's findings report that.
            old =
                    new Replay(
                            before, Map.of(), List.of(), List.of(), List.of(), List.of(),
                            List.of());
        }
        MeasuredEffect.all(old, next, runs.passed())
                .forEach((key, effect) -> measured.merge(key, effect, MeasuredEffect::plus));
        sampled = sampled.plus(SampleDrops.of(old, next, redactor));
        planner.addDrops(previewed.fleet().name(), sampled.list());
    }

    /**
     * A fleet outside the edited one's stages has other data, so it gets a declaration only if it
     * would pause without one.
     */
    void add(ChangedFleet changed) {
        Fleet fleet = changed.fleet();
        boolean isStage =
                EditScope.stages(previewed.snapshot(), previewed.fleet().name())
                        .contains(fleet.name());
        if (fleet.selfTelemetry().isEmpty()) {
            notes.add(
                    "%s has no selfTelemetry, so its rollout checks no volume and needs no expected effect"
                            .formatted(fleet.name()));
            return;
        }
        if (changed.agents().isEmpty()
                || !(isStage
                        || DeclarationOptions.needsDeclarations(previewed.snapshot(), fleet))) {
            return;
        }
        changed.agents()
                .forEach(each ->
                        planner.add(fleet.name(), revision(each.before()), revision(each.after())));
        Map<ComponentSignal, String> bases = new TreeMap<>();
        planner.subjects().stream()
                .filter(each -> each.fleet().equals(fleet.name()))
                .forEach(each ->
                        bases.put(
                                each.key(),
                                "not measured: that needs records that reach it, and the open fleet's settings"));
        String open = previewed.fleet().name();
        measured.forEach((key, effect) -> {
            if ((bases.containsKey(key) || effect.hasEffect())
                    && changed.agents().stream()
                            .anyMatch(each ->
                                    effect.appliesTo(
                                            key, each.before().config(), each.after().config()))) {
                planner.addMeasured(new Subject(fleet.name(), key), effect.bounds());
                bases.put(
                        key,
                        (fleet.name().equals(open) ? "" : "assumed as in %s: ".formatted(open))
                                + effect.basis());
            }
        });
        bases.forEach((key, basis) -> declare(new Subject(fleet.name(), key), basis));
    }

    private void declare(Subject subject, String basis) {
        String id = subject.key().component().id();
        String fleet = subject.fleet();
        Optional<Bounds> proposal = planner.proposal(subject);
        if (planner.isDeclared(subject)) {
            notes.add(
                    "%s in %s keeps the entry of an uncommitted Change; in the preview, %s"
                            .formatted(id, fleet, basis));
            return;
        }
        // The settings give the factor, so the user has nothing to decide.
        if (proposal.filter(each -> each.isExact() && !each.equals(Bounds.ONE)).isPresent()) {
            return;
        }
        String row = String.join(" ", fleet, subject.key().signal().text(), id);
        String typed = stated.get(row);
        Optional<Bounds> bounds = typed == null ? proposal : parse(id, typed.strip());
        planner.addStated(subject, bounds.orElse(Bounds.ONE));
        if (bounds.isEmpty()) {
            notes.add(
                    "%s has no expected effect in %s, so the rollout can pause there; load more records, or state the effect"
                            .formatted(id, fleet));
        } else if (bounds.get().direction().isPresent()) {
            notes.add(EffectNotes.limit(id, bounds.get()) + "; for another limit, state a range");
        }
        rows.add(
                new PageObject()
                        .with("key", row)
                        .with("fleet", fleet)
                        .with("component", id)
                        .with("factor", bounds.map(EffectPlan::text).orElse(""))
                        .with(
                                "basis",
                                (typed != null && bounds.isPresent()
                                                ? "stated by the author; "
                                                : "")
                                        + basis));
    }

    private static String text(Bounds bounds) {
        return bounds.direction()
                .orElseGet(() ->
                        Stream.of(bounds.low(), bounds.high())
                                .distinct()
                                .map(each ->
                                        BigDecimal.valueOf(each)
                                                .stripTrailingZeros()
                                                .toPlainString())
                                .collect(Collectors.joining(" to ")));
    }

    private static Optional<Bounds> parse(String id, String typed) {
        Optional<Bounds> direction = Bounds.parseDirection(typed);
        if (typed.isEmpty() || direction.isPresent()) {
            return direction;
        }
        Matcher numbers = NUMBERS.matcher(typed);
        if (numbers.matches()) {
            double low = Double.parseDouble(numbers.group(1));
            double high = numbers.group(2) == null ? low : Double.parseDouble(numbers.group(2));
            if (DeclaredEffect.MIN_FACTOR <= low
                    && low <= high
                    && high <= DeclaredEffect.MAX_FACTOR) {
                return Optional.of(new Bounds(low, high));
            }
        }
        throw new EditRejectedException(
                "the effect of %s must be fewer, more, or one or two factors from 0.0001 to 1000, such as \"0.4 to 1\" if at least 40 %% of the records remain"
                        .formatted(id));
    }

    List<String> unconfirmed() {
        return SampleDrops.unconfirmed(sampled.list(), named).stream()
                .map(SampleDrops::text)
                .toList();
    }

    Stream<Drop> drops() {
        return SampleDrops.shown(sampled.list()).stream().distinct();
    }

    Stream<PageObject> dropRows() {
        return drops().map(each ->
                new PageObject()
                        .with("name", ChangeDraft.nameOf(each))
                        .with("text", SampleDrops.text(each))
                        .with("losesEverything", Value.of(each.losesEverything())));
    }

    private static RenderedRevision revision(FleetRendering rendering) {
        return RenderedRevision.of(
                rendering.result(),
                rendering.snapshot().declarations(rendering.fleet().name()),
                true);
    }

    /** In the directory of the edited fleet's team, also where they name another team's fleets. */
    List<PlannedFile> files(TeamDirectory team) {
        if (!unconfirmed().isEmpty()) {
            return List.of();
        }
        planner.allowIdleSources();
        return planner.drafts(previewed.snapshot(), named).stream()
                .map(each ->
                        PlannedFile.created(
                                team.prefix()
                                        + each.path()
                                                .substring(each.path().lastIndexOf("changes/")),
                                PlannedFile.Kind.EFFECT,
                                each.yaml()))
                .toList();
    }

    List<PageObject> rows() {
        return rows;
    }

    List<String> notes() {
        return notes.stream().distinct().toList();
    }
}
