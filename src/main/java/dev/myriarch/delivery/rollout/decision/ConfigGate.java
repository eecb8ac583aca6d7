package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Knows whether the configurations of agents fit the version that a rollout is to bring. One whose
 * configurations do not fit begins paused, until Git has others or an operator goes on all the same
 * and says why. A configuration rollout is held the same way for the agents' current versions.
 */
@FunctionalInterface
public interface ConfigGate {
    /** Lets everything pass. */
    ConfigGate OPEN = (_, _, _, _) -> new Fit(List.of(), List.of(), List.of());

    /**
     * @param version as a {@link VersionRef}
     */
    Fit check(Snapshot snapshot, Fleet fleet, List<AgentId> agents, String version);

    /** False while what {@link #check} needs is being fetched, which takes a minute at most. */
    default boolean isReady(String distribution, String version) {
        return true;
    }

    /**
     * @param issues what speaks against it, with file and line; in order, so that the same issues
     *     are no news, and no more than anybody reads: each host may have its own
     * @param oneWay what the new release takes and the present one refuses: a rollback would leave
     *     agents with it
     * @param unchecked components that nothing describes
     * @param unlisted why the components of the new build are unknown, where that matters
     */
    record Fit(
            List<String> issues,
            List<String> oneWay,
            List<String> unchecked,
            Optional<String> unlisted) {
        private static final int MOST_ISSUES = 100;

        public Fit(List<String> issues, List<String> oneWay, List<String> unchecked) {
            this(issues, oneWay, unchecked, Optional.empty());
        }

        public Fit {
            issues = inOrder(issues);
            oneWay = inOrder(oneWay);
            unchecked = List.copyOf(unchecked);
        }

        private static List<String> inOrder(List<String> issues) {
            return issues.stream().distinct().sorted().limit(MOST_ISSUES).toList();
        }
    }

    /** How many the message lists; the others are in the rollout's notes. */
    int MAX_LISTED = 5;

    /** Whether it is held up, and nobody has decided to go on. */
    static boolean isHeld(Rollout rollout) {
        return !rollout.notes().pause().rejections().isEmpty();
    }

    /** A plan whose new rollout begins paused when the configurations do not fit. */
    static Decision begin(Decision plan, Change.Create create, Fit fit, Instant now) {
        Rollout rollout = create.rollout();
        List<RolloutChange> more = new ArrayList<>();
        if (!fit.unchecked().isEmpty()) {
            more.add(
                    new RolloutChange.AddEvent(
                            RolloutEvent.bySystem(
                                    now,
                                    "config_unchecked",
                                    "no settings schema for these components in %s, so they were not checked: %s"
                                            .formatted(
                                                    VersionNotes.target(rollout),
                                                    words(fit.unchecked(), ", ")))));
        }
        fit.unlisted()
                .ifPresent(reason ->
                        more.add(
                                new RolloutChange.AddEvent(
                                        RolloutEvent.bySystem(
                                                now,
                                                "components_unchecked",
                                                "the components of %s are unknown, so the configuration was not checked against them: %s"
                                                        .formatted(
                                                                VersionNotes.target(rollout),
                                                                reason)))));
        if (!fit.oneWay().isEmpty()) {
            more.add(
                    new RolloutChange.AddEvent(
                            RolloutEvent.bySystem(
                                    now,
                                    "config_one_way",
                                    "a rollback would leave agents with a configuration that their current version rejects: "
                                            + words(fit.oneWay(), "; "))));
        }
        List<Effect> effects = new ArrayList<>(plan.effects());
        if (!fit.issues().isEmpty()) {
            more.addAll(hold(rollout, fit.issues(), now));
            effects.add(
                    new Effect.Notify(rollout.id(), "rollout.paused", text(rollout, fit.issues())));
        }
        if (more.isEmpty()) {
            return plan;
        }
        List<Change> changes = new ArrayList<>(plan.changes());
        changes.add(
                changes.indexOf(create) + 1,
                new Change.OfRollout(rollout.id(), rollout.state().updatedAt(), more));
        return new Decision(changes, effects, plan.wakeAt(), plan.reason());
    }

    /** What follows when the configurations of a rollout that is held up are looked at again. */
    static Optional<Change> again(Rollout rollout, Fit fit, Instant now) {
        if (fit.issues().isEmpty()) {

            String text =
                    "the configurations are now compatible with %s"
                            .formatted(VersionNotes.target(rollout));
            return Optional.of(
                    change(
                            rollout,
                            List.of(
                                    new RolloutChange.SetStatus(
                                            RolloutStatus.PAUSED, RolloutStatus.RUNNING, ""),
                                    new RolloutChange.SetProgress(
                                            RolloutStatus.RUNNING,
                                            rollout.state().currentWave(),
                                            Optional.of(now),
                                            rollout.notes()
                                                    .withPause(pause ->
                                                            pause.withRejections(List.of()))),
                                    new RolloutChange.AddEvent(
                                            RolloutEvent.bySystem(now, "resumed", text)))));
        }
        return fit.issues().equals(rollout.notes().pause().rejections())
                ? Optional.empty()
                : Optional.of(change(rollout, hold(rollout, fit.issues(), now)));
    }

    private static Change change(Rollout rollout, List<RolloutChange> changes) {
        return new Change.OfRollout(rollout.id(), rollout.state().updatedAt(), changes);
    }

    private static List<RolloutChange> hold(Rollout rollout, List<String> issues, Instant now) {

        String text = text(rollout, issues);
        return List.of(
                new RolloutChange.SetStatus(rollout.state().status(), RolloutStatus.PAUSED, text),
                new RolloutChange.SetProgress(
                        RolloutStatus.PAUSED,
                        rollout.state().currentWave(),
                        Optional.empty(),
                        rollout.notes().withPause(pause -> pause.withRejections(issues))),
                new RolloutChange.AddEvent(RolloutEvent.bySystem(now, "paused", text)));
    }

    private static String text(Rollout rollout, List<String> issues) {
        return "%s rejects the configuration: %s"
                .formatted(
                        rollout.change().kind() == RolloutKind.VERSION
                                ? VersionNotes.target(rollout)
                                : "the collector",
                        words(issues, "; "));
    }

    private static String words(List<String> all, String between) {
        String listed = String.join(between, all.subList(0, Math.min(MAX_LISTED, all.size())));
        return all.size() <= MAX_LISTED
                ? listed
                : "%s and %d more".formatted(listed, all.size() - MAX_LISTED);
    }
}
