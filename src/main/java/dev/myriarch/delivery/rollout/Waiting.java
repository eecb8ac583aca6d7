package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * Why a rollout, a wave or a target does not move.
 *
 * @param text one sentence for people
 * @param until when the wait ends in any case; empty when only an event ends it
 * @param next what ends the wait, or what happens then
 */
public record Waiting(Code code, String text, Instant since, Optional<Instant> until, String next) {
    public Waiting {
        Objects.requireNonNull(code, "code");
        Objects.requireNonNull(text, "text");
        Objects.requireNonNull(since, "since");
        Objects.requireNonNull(next, "next");
    }

    /** For programs and the documentation. */
    public enum Code implements LowerCaseEnum {
        /** A person has to let the wave begin. */
        APPROVAL,
        /** No maintenance window of the host is open. */
        WINDOW,
        /** Changes are frozen. */
        FREEZE,
        /** The agent is not connected. */
        OFFLINE,
        /** As many agents as the policy allows change right now. */
        CONCURRENCY,
        /** The same for the agents of a site. */
        SITE_LIMIT,
        /** Another rollout, a tap or a debug log is changing the agent, or secrets come first. */
        OTHER_ROLLOUT,
        /** Restarting the collector now would lose queued data. */
        BACKLOG,
        /** An exporter that the change adds or edits has yet to deliver on a changed host. */
        EXPORTER,
        /** The host lacks a host secret that the configuration references. */
        SECRET,
        /** The agent has not said yet that it has what it was offered. */
        APPLYING,
        /** The agent has it and must stay healthy for a while. */
        HEALTH_WAIT,
        /** The agent does not yet show that it runs what it was offered. */
        RUNNING_PROOF,
        /** The server ended the connection and the agent is not back yet. */
        RECONNECT,
        /** The package is being fetched. */
        ARTIFACT,
        /** The executor has not answered yet. */
        EXECUTOR,
        /** People have to merge the request that changes the version. */
        MERGE,
        /** The updater of the host is not connected. */
        UPDATER_OFFLINE,
        /** The host has no updater. */
        NO_UPDATER,
        /** Waves before this one are not over. */
        WAVE,
        /** The checks of the wave have not passed yet. */
        CHECK,
        /** An operator has to decide how to go on. */
        OPERATOR,
        /** Git wants something else by now; the rollout is about to be replaced. */
        OUTDATED,
        /** No replica leads. */
        LEADER,
        /** An administrator has stopped all changes. */
        READ_ONLY;

        public static Code of(String text) {
            return valueOf(text.toUpperCase(Locale.ROOT));
        }
    }
}
