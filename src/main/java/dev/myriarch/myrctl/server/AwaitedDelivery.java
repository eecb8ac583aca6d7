package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.myrctl.view.Durations;
import dev.myriarch.platform.gen.view.RevisionLookupView;
import dev.myriarch.platform.gen.view.RolloutSummaryView;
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
 * @param awaited the statuses of {@code --for}
 */
record AwaitedDelivery(
        String fleet, String revision, RevisionLookupView lookup, List<String> awaited) {

    /** The rollout that the wait reports. It is a completed one only when all have completed. */
    Optional<RolloutSummaryView> rollout() {
        return lookup.rollouts().stream().min(Comparator.comparingInt(each -> rank(each.status())));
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
                || (lookup.held() && awaited.contains("held"))
                || rollout()
                        .map(RolloutSummaryView::status)
                        .filter(status -> !status.equals("completed") && awaited.contains(status))
                        .isPresent();
    }

    boolean isOver() {
        boolean awaitsRollback =
                awaited.contains("rolled_back")
                        && rollout()
                                .filter(each -> each.status().equals("rolling_back"))
                                .isPresent();
        return isReached() || !(is("coming") || awaitsRollback);
    }

    /** Whether the rollout's own status says it all. */
    boolean isToldByRollout() {
        return rollout().isPresent()
                && Set.of("running", "later_commit", "rollout", "rollout_paused", "approval")
                        .contains(lookup.reason().code());
    }

    /** Every commit passes through these reasons, so only a timeout prints them. */
    boolean isAboutToBePlanned() {
        return Set.of("not_synced", "unavailable", "pending").contains(lookup.reason().code());
    }

    boolean isNotApplied() {
        return Set.of("rejected", "held_back").contains(lookup.reason().code());
    }

    String reason() {
        String text = lookup.reason().text();
        String name = ShortRevision.of(revision);
        if (is("ran")) {
            return "%s has run a revision that contains %s: %s".formatted(fleet, name, text);
        }
        if (lookup.reason().code().equals("promotion")) {
            return "%s: revision %s is %s: %s"
                    .formatted(fleet, name, lookup.held() ? "held" : "awaiting promotion", text);
        }
        return rollout().isPresent()
                ? "%s has not completed revision %s: %s".formatted(fleet, name, text)
                : "%s has no rollout of revision %s: %s".formatted(fleet, revision, text);
    }

    /** The reason, with its details and the time that is left. */
    String fullReason() {
        String left = Durations.until(lookup.reason().until());
        return Stream.concat(Stream.of(reason()), lookup.reason().details().stream())
                        .collect(Collectors.joining("; "))
                + (left.isEmpty() || left.equals("0s") ? "" : "; %s left".formatted(left));
    }

    private boolean is(String outcome) {
        return lookup.outcome().equals(outcome);
    }
}
