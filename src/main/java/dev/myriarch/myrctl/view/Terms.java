package dev.myriarch.myrctl.view;

import dev.myriarch.platform.gen.view.AgentSummaryView;
import dev.myriarch.platform.gen.view.EnrollmentTokenView;
import java.util.StringJoiner;

/** The web UI's terms for the API's codes. A code that a newer server adds is shown as words. */
public final class Terms {
    private Terms() {}

    /** The health of an agent's summary. */
    public static String healthOf(AgentSummaryView agent) {
        return words(agent.healthState()) + (agent.queued() ? " (queued, no loss)" : "");
    }

    /** The connection of an agent's summary. The API reports a revoked agent as offline. */
    public static String statusOf(AgentSummaryView agent) {
        return agent.revoked() ? "revoked" : agent.status();
    }

    /** What an administrator has to decide about an enrollment token. */
    public static String tokenNotesOf(EnrollmentTokenView token) {
        StringJoiner notes = new StringJoiner(", ");
        if (token.awaitsAdmission()) {
            notes.add("awaits admission");
        }
        if (token.creatorRevoked()) {
            notes.add("created with a revoked API token");
        }
        return notes.toString();
    }

    /** The sync state of an agent's summary. */
    public static String syncOf(AgentSummaryView agent) {
        return sync(agent.syncState());
    }

    static String sync(String state) {
        return switch (state) {
            case "unmanaged" -> "not managed";
            case "waiting" -> "waiting for rollout";
            case "pending" -> "waiting for agent";
            default -> words(state);
        };
    }

    public static String rollout(String status) {
        return switch (status) {
            case "waiting_approval" -> "awaiting approval";
            case "waiting_promotion" -> "awaiting promotion";
            default -> words(status);
        };
    }

    /** A wave keeps the status {@code running} when its rollout stops. */
    static String wave(String status, String rolloutStatus) {
        return switch (status) {
            case "running" ->
                    switch (rolloutStatus) {
                        case "paused" -> "paused";
                        case "failed", "aborted", "rolling_back", "rolled_back", "superseded" ->
                                "stopped";
                        default -> "running";
                    };
            case "pending" -> "not started";
            case "completed" -> "done";
            case "failed" -> "too many failures";
            case "skipped" -> "no agents";
            default -> rollout(status);
        };
    }

    /** For the status of an agent in a rollout. */
    static String target(String status) {
        return switch (status) {
            case "waiting_window" -> "waiting for window";
            case "verifying" -> "soaking";
            default -> words(status);
        };
    }

    public static String words(String code) {
        return code.replace('_', ' ');
    }
}
