package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.view.Durations;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the server says about a commit in a fleet, and what that means for {@code myrctl wait}.
 * Pure.
 *
 * @param lookup the API's {@code RevisionLookup}
 * @param awaited the statuses of {@code --for}
 */
record AwaitedDelivery(String fleet, String revision, Value lookup, List<String> awaited) {

    /** The rollout that the wait reports. It is a completed one only when all have completed. */
    Optional<Value> rollout() {
        return ResponseFields.list(lookup, "rollouts").stream()
                .min(Comparator.comparingInt(each -> rank(status(each))));
    }

    private int rank(String status) {
        if (status.equals("completed")) {
            return 3;
        }
        if (RolloutWatch.OVER.contains(status)) {
            return 0;
        }
        return awaited.contains(status) ? 1 : 2;
    }

    /** A rollout also completes without any host, or with a later commit that undid this one. */
    boolean isReached() {
        return (is("ran") && awaited.contains("completed"))
                || (isHeld() && awaited.contains("held"))
                || rollout()
                        .map(AwaitedDelivery::status)
                        .filter(status -> !status.equals("completed") && awaited.contains(status))
                        .isPresent();
    }

    boolean isOver() {
        boolean awaitsRollback =
                awaited.contains("rolled_back")
                        && rollout()
                                .filter(each -> status(each).equals("rolling_back"))
                                .isPresent();
        return isReached() || !(is("coming") || awaitsRollback);
    }

    /** Whether the rollout's own status says it all. */
    boolean isToldByRollout() {
        return rollout().isPresent()
                && Set.of("running", "later_commit", "rollout", "rollout_paused", "approval")
                        .contains(field("reason.code"));
    }

    /** Every commit passes through these reasons, so only a timeout prints them. */
    boolean isAboutToBePlanned() {
        return Set.of("not_synced", "unavailable", "pending").contains(field("reason.code"));
    }

    boolean isNotApplied() {
        return Set.of("rejected", "held_back").contains(field("reason.code"));
    }

    String reason() {
        String text = field("reason.text");
        String name = ShortRevision.of(revision);
        if (is("ran")) {
            return "%s has run a revision that contains %s: %s".formatted(fleet, name, text);
        }
        if (field("reason.code").equals("promotion")) {
            return "%s: revision %s is %s: %s"
                    .formatted(fleet, name, isHeld() ? "held" : "awaiting promotion", text);
        }
        return rollout().isPresent()
                ? "%s has not completed revision %s: %s".formatted(fleet, name, text)
                : "%s has no rollout of revision %s: %s".formatted(fleet, revision, text);
    }

    /** The reason, with its details and the time that is left. */
    String fullReason() {
        String left = Durations.until(field("reason.until"));
        return Stream.concat(
                                Stream.of(reason()),
                                lookup.at("reason").at("details").textsOrEmpty().stream())
                        .collect(Collectors.joining("; "))
                + (left.isEmpty() || left.equals("0s") ? "" : "; %s left".formatted(left));
    }

    private boolean isHeld() {
        return lookup.at("held").equals(Value.of(true));
    }

    private boolean is(String outcome) {
        return field("outcome").equals(outcome);
    }

    private String field(String path) {
        return ResponseFields.text(lookup, path);
    }

    private static String status(Value rollout) {
        return ResponseFields.text(rollout, "status");
    }
}
