package dev.myriarch.delivery.notify;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The events that a notification channel can subscribe to. The names are in settings, so an event
 * keeps its name.
 */
public enum NotificationEvent {
    RELEASE_NEW("release.new", Severity.INFO),
    RELEASE_BREAKING("release.breaking", Severity.WARNING),
    ROLLOUT_STARTED("rollout.started", Severity.INFO),
    ROLLOUT_WAITING_APPROVAL("rollout.waiting_approval", Severity.WARNING),
    ROLLOUT_PAUSED("rollout.paused", Severity.WARNING),
    ROLLOUT_FAILED("rollout.failed", Severity.CRITICAL),
    ROLLOUT_COMPLETED("rollout.completed", Severity.INFO),
    ROLLOUT_ROLLED_BACK("rollout.rolled_back", Severity.WARNING),
    /** The canary analysis has a finding in the hour after a rollout completed. */
    ROLLOUT_REGRESSION("rollout.regression", Severity.WARNING),
    /** A rollout that moves agents and has made no progress for longer than it may take. */
    ROLLOUT_STUCK("rollout.stuck", Severity.CRITICAL),
    /** A revision that waited for the fleets before a fleet may start there. */
    PROMOTION_PROMOTED("promotion.promoted", Severity.INFO),
    /** An earlier fleet has failed with a revision, or cannot prove it. */
    PROMOTION_HELD("promotion.held", Severity.WARNING),
    GITOPS_SYNC_FAILED("gitops.sync_failed", Severity.CRITICAL),
    /** The database was restored, and the server waits for a review. */
    SYSTEM_RESTORE_HOLD("system.restore_hold", Severity.CRITICAL),
    /** Many agents of a fleet are gone for a while. */
    AGENT_OFFLINE_MANY("agent.offline_many", Severity.CRITICAL),
    /** Collectors of a fleet drop data. */
    AGENT_DROPPING_DATA("agent.dropping_data", Severity.CRITICAL),
    /** The fleets of a destination outage have recovered, or a fleet that failed outside one. */
    AGENT_OUTAGE_ENDED("agent.outage_ended", Severity.INFO),
    /**
     * Where the audit log ends, once a day, so that somebody outside can tell whether it was
     * rewritten. Only channels that name it get it.
     */
    AUDIT_END("audit.end", Severity.INFO),
    /** Somebody tries a channel out. */
    TEST("test", Severity.INFO);

    private final String text;
    private final Severity severity;

    /** From the least to the worst. */
    public enum Severity implements LowerCaseEnum {
        INFO,
        WARNING,
        CRITICAL;

        public static Severity of(String text) {
            return valueOf(text.toUpperCase(Locale.ROOT));
        }
    }

    NotificationEvent(String text, Severity severity) {
        this.text = text;
        this.severity = severity;
    }

    public String text() {
        return text;
    }

    public Severity severity() {
        return severity;
    }

    public static Optional<NotificationEvent> of(String text) {
        return Arrays.stream(values()).filter(each -> each.text.equals(text)).findFirst();
    }
}
