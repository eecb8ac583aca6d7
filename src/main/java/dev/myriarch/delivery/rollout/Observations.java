package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What the engine has to remember of a target besides its state, so that the next leader decides as
 * this one would have.
 *
 * @param wasHealthy the agent was healthy at least once in its health wait
 * @param isUnwell it was not healthy when the engine looked last
 * @param relapses how often it was starting again after it had been healthy
 * @param before how the agent was before this change
 * @param waitingSince when an operator gave it another attempt; empty: since its wave began
 * @param returningSince when it was sent back to what it had before
 * @param asked since when the executor is asked to change it, and has not answered; whoever leads
 *     next counts it as under way. While a request has to be merged this is when to ask again
 * @param deferral why the executor has not started it, and when to ask again
 * @param mark what the analysis or the policy has done with it
 */
public record Observations(
        boolean wasHealthy,
        boolean isUnwell,
        int relapses,
        Before before,
        Optional<Instant> waitingSince,
        Optional<Instant> returningSince,
        Optional<Instant> asked,
        Optional<Deferral> deferral,
        Mark mark) {
    public static final Observations NONE = fresh(Before.WELL, Optional.empty(), Optional.empty());

    /**
     * Whose fault it is when an agent rejects a change or is unhealthy with it. Whether it was
     * losing data before is no part of this: the analysis reads that from the baseline.
     */
    public enum Before {
        /** Nothing speaks against the agent, so it is the fault of the change. */
        WELL,
        /** It was unhealthy when it was offered the change. */
        UNWELL,
        /** It had rejected its previous configuration when it was offered the change. */
        REJECTING,
        /** Another change has harmed it, and this one has to mend that. */
        HARMED;

        /** Whether the agent had a fault that no rollout caused. */
        public boolean isFaulty() {
            return this == UNWELL || this == REJECTING;
        }
    }

    public enum Mark {
        NONE,
        /** An open finding of the analysis is about it. */
        SUSPECT,
        /** The same after it has passed its bake time, whose rules no longer apply. */
        BAKED_SUSPECT,
        /**
         * It failed, and was offered its previous configuration by {@code rollbackFailedAgents}.
         */
        ROLLED_BACK,
        /**
         * It has not started, and still has a configuration with which it did not succeed in an
         * earlier rollout. A rollback includes it.
         */
        UNPROVEN
    }

    public Observations {
        Objects.requireNonNull(before, "before");
        Objects.requireNonNull(waitingSince, "waitingSince");
        Objects.requireNonNull(returningSince, "returningSince");
        Objects.requireNonNull(asked, "asked");
        Objects.requireNonNull(deferral, "deferral");
    }

    private static Observations fresh(
            Before before, Optional<Instant> waitingSince, Optional<Instant> returningSince) {
        return new Observations(
                false,
                false,
                0,
                before,
                waitingSince,
                returningSince,
                Optional.empty(),
                Optional.empty(),
                Mark.NONE);
    }

    /** Of a target that was not started. */
    public static Observations planned(Before before) {
        return fresh(before, Optional.empty(), Optional.empty());
    }

    /** The same for an agent that waits since {@code at}. */
    public Observations waitingSince(Instant at) {
        return fresh(before, Optional.of(at), Optional.empty())
                .marked(isUnproven() ? mark : Mark.NONE);
    }

    /** The same after an attempt that was the fault of the change: the next one has to mend it. */
    public Observations afterFailure(Instant at) {
        return fresh(Before.HARMED, Optional.of(at), Optional.empty());
    }

    /**
     * The agent is offered the change.
     *
     * @param condition how it is now
     */
    public Observations started(Before condition) {
        return planned(found(condition).before());
    }

    /** Remembers how the agent is just before the change. */
    public Observations found(Before condition) {
        Before now = before == Before.HARMED ? before : condition;
        return new Observations(
                wasHealthy,
                isUnwell,
                relapses,
                now,
                waitingSince,
                returningSince,
                asked,
                deferral,
                mark);
    }

    /** At the begin of the way back. */
    public Observations returningSince(Instant at) {
        return fresh(before, Optional.empty(), Optional.of(at));
    }

    public Observations healthy() {
        return wasHealthy && !isUnwell
                ? this
                : new Observations(
                        true,
                        false,
                        relapses,
                        before,
                        waitingSince,
                        returningSince,
                        asked,
                        deferral,
                        mark);
    }

    public Observations unwell(boolean isRelapse) {
        return isUnwell
                ? this
                : new Observations(
                        wasHealthy,
                        true,
                        relapses + (isRelapse ? 1 : 0),
                        before,
                        waitingSince,
                        returningSince,
                        asked,
                        deferral,
                        mark);
    }

    /** The executor is about to be asked, perhaps again. */
    public Observations asked(Instant at) {
        return asked.isPresent() ? this : with(Optional.of(at), deferral);
    }

    /** The executor has begun, and is asked at that time what became of it. */
    public Observations askedAgain(Instant at) {
        return with(Optional.of(at), Optional.empty());
    }

    /** The executor has not begun. */
    public Observations notBegun() {
        return with(Optional.empty(), Optional.empty());
    }

    public Observations deferred(Deferral next) {
        return with(asked, Optional.of(next));
    }

    /** When the executor may be asked again; empty when it may be asked now. */
    public Optional<Instant> pausedUntil(Instant now) {
        return deferral.map(Deferral::until).filter(now::isBefore);
    }

    private Observations with(Optional<Instant> nextAsked, Optional<Deferral> nextDeferral) {
        return new Observations(
                wasHealthy,
                isUnwell,
                relapses,
                before,
                waitingSince,
                returningSince,
                nextAsked,
                nextDeferral,
                mark);
    }

    public boolean isUnproven() {
        return mark == Mark.UNPROVEN;
    }

    public boolean isSuspect() {
        return mark == Mark.SUSPECT || mark == Mark.BAKED_SUSPECT;
    }

    public Observations suspect(boolean next) {
        return next && isSuspect() ? this : marked(next ? Mark.SUSPECT : Mark.NONE);
    }

    public Observations marked(Mark next) {
        return new Observations(
                wasHealthy,
                isUnwell,
                relapses,
                before,
                waitingSince,
                returningSince,
                asked,
                deferral,
                next);
    }

    /** The stored form; what is usual is left out. */
    public Value.Mapping toValue() {
        if (equals(NONE)) {
            return Value.emptyMapping();
        }
        Map<String, Value> entries = new LinkedHashMap<>();
        if (wasHealthy) {
            entries.put("wasHealthy", Value.of(true));
        }
        if (isUnwell) {
            entries.put("isUnwell", Value.of(true));
        }
        if (isUnproven()) {
            entries.put("isUnproven", Value.of(true));

        } else if (mark != Mark.NONE) {
            entries.put(isSuspect() ? "isSuspect" : "wasRolledBack", Value.of(true));
        }
        if (mark == Mark.BAKED_SUSPECT) {
            entries.put("isBaked", Value.of(true));
        }
        if (relapses > 0) {
            entries.put("relapses", Value.of(relapses));
        }
        if (before == Before.REJECTING) {
            // A replica of an older version knows only the other values of "before".
            entries.put("before", Value.of("unwell"));
            entries.put("rejectedBefore", Value.of(true));
        } else if (before != Before.WELL) {
            entries.put("before", Value.of(before.name().toLowerCase(Locale.ROOT)));
        }
        waitingSince.ifPresent(at -> entries.put("waitingSince", Value.of(at.toString())));
        returningSince.ifPresent(at -> entries.put("returningSince", Value.of(at.toString())));
        asked.ifPresent(at -> entries.put("asked", Value.of(at.toString())));
        deferral.ifPresent(each -> entries.put("deferral", each.toValue()));
        return new Value.Mapping(entries);
    }

    public static Observations of(Value.Mapping stored) {
        if (stored.entries().isEmpty()) {
            return NONE;
        }
        JsonObject object = JsonObject.ofStored(stored, "the observations of a target");
        return new Observations(
                object.optionalFlag("wasHealthy").orElse(false),
                object.optionalFlag("isUnwell").orElse(false),
                (int) object.optionalInteger("relapses", 0, Integer.MAX_VALUE).orElse(0),
                before(object),
                object.optionalText("waitingSince").map(Instant::parse),
                object.optionalText("returningSince").map(Instant::parse),
                object.optionalText("asked").map(Instant::parse),
                object.optionalObject("deferral").map(Deferral::of),
                mark(object));
    }

    private static Mark mark(JsonObject stored) {
        if (stored.optionalFlag("isUnproven").orElse(false)) {
            return Mark.UNPROVEN;
        }

        if (stored.optionalFlag("wasRolledBack").orElse(false)) {
            return Mark.ROLLED_BACK;
        }
        if (stored.optionalFlag("isBaked").orElse(false)) {
            return Mark.BAKED_SUSPECT;
        }
        return stored.optionalFlag("isSuspect").orElse(false) ? Mark.SUSPECT : Mark.NONE;
    }

    private static Before before(JsonObject stored) {
        if (stored.optionalFlag("rejectedBefore").orElse(false)) {
            return Before.REJECTING;
        }
        return stored.optionalText("before")
                .map(text -> Before.valueOf(text.toUpperCase(Locale.ROOT)))
                .orElse(Before.WELL);
    }
}
