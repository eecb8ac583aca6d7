package dev.myriarch.delivery.rollout;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * What a rollout keeps beside its policy, status and waves. The planner starts it from the goal's
 * notes, and each decision stores the whole record by compare-and-set.
 */
public record RolloutNotes(
        Set<RolloutFlag> flags,
        RolloutAuthors authors,
        FleetNotes fleet,
        VersionNotes version,
        PlanNotes plan,
        PauseNotes pause,
        Map<OperatorOverride.Kind, OperatorOverride> overrides,
        ProgressNotes progress,
        MaskingNotes masking) {
    public static final RolloutNotes NONE =
            new RolloutNotes(
                    Set.of(),
                    RolloutAuthors.UNKNOWN,
                    FleetNotes.NONE,
                    VersionNotes.NONE,
                    PlanNotes.NONE,
                    PauseNotes.NONE,
                    Map.of(),
                    ProgressNotes.NONE,
                    MaskingNotes.NONE);

    public RolloutNotes {
        flags = Set.copyOf(flags);
        overrides = Map.copyOf(overrides);
    }

    public boolean has(RolloutFlag flag) {
        return flags.contains(flag);
    }

    public boolean has(OperatorOverride.Kind kind) {
        return overrides.containsKey(kind);
    }

    public RolloutNotes with(RolloutFlag flag) {
        Set<RolloutFlag> more = EnumSet.of(flag);
        more.addAll(flags);
        return new RolloutNotes(
                more, authors, fleet, version, plan, pause, overrides, progress, masking);
    }

    public RolloutNotes withIf(boolean condition, RolloutFlag flag) {
        return condition ? with(flag) : this;
    }

    public RolloutNotes with(OperatorOverride.Kind kind, OperatorOverride override) {
        Map<OperatorOverride.Kind, OperatorOverride> more = new HashMap<>(overrides);
        more.put(kind, override);
        return new RolloutNotes(
                flags, authors, fleet, version, plan, pause, more, progress, masking);
    }

    public RolloutNotes with(RolloutAuthors next) {
        return new RolloutNotes(
                flags, next, fleet, version, plan, pause, overrides, progress, masking);
    }

    public RolloutNotes with(FleetNotes next) {
        return new RolloutNotes(
                flags, authors, next, version, plan, pause, overrides, progress, masking);
    }

    public RolloutNotes with(VersionNotes next) {
        return new RolloutNotes(
                flags, authors, fleet, next, plan, pause, overrides, progress, masking);
    }

    public RolloutNotes with(MaskingNotes next) {
        return new RolloutNotes(
                flags, authors, fleet, version, plan, pause, overrides, progress, next);
    }

    public RolloutNotes withPlan(UnaryOperator<PlanNotes> change) {
        return new RolloutNotes(
                flags,
                authors,
                fleet,
                version,
                change.apply(plan),
                pause,
                overrides,
                progress,
                masking);
    }

    public RolloutNotes withPause(UnaryOperator<PauseNotes> change) {
        return new RolloutNotes(
                flags,
                authors,
                fleet,
                version,
                plan,
                change.apply(pause),
                overrides,
                progress,
                masking);
    }

    public RolloutNotes withProgress(UnaryOperator<ProgressNotes> change) {
        return new RolloutNotes(
                flags,
                authors,
                fleet,
                version,
                plan,
                pause,
                overrides,
                change.apply(progress),
                masking);
    }
}
