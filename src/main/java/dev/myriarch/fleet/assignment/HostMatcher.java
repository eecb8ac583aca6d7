package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.gitops.model.FleetMatcher;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.Map;
import java.util.Optional;

/** The fleet of a host that is not there yet, by the rules for agents that are. Immutable. */
public final class HostMatcher {
    private final Snapshot snapshot;
    private final Map<String, String> view;

    private HostMatcher(Snapshot snapshot, Map<String, String> view) {
        this.snapshot = snapshot;
        this.view = view;
    }

    /**
     * @param attributes what its collector is going to report
     * @param tokenLabels labels of its enrollment token
     */
    public static HostMatcher of(
            Snapshot snapshot, Map<String, String> attributes, Map<String, String> tokenLabels) {
        return new HostMatcher(
                snapshot, AgentFacts.see(snapshot, Map.of(), attributes, tokenLabels).view());
    }

    public FleetMatcher.Match match() {
        return snapshot.match(view);
    }

    AssignmentDecider.Result result() {
        return switch (match()) {
            case FleetMatcher.Match.Member _ -> AssignmentDecider.Result.ASSIGNED;
            case FleetMatcher.Match.Ambiguous _ -> AssignmentDecider.Result.AMBIGUOUS;
            case FleetMatcher.Match.Unassigned _ -> AssignmentDecider.Result.UNASSIGNED;
        };
    }

    /**
     * For a host without a fleet: the fleet that almost matches, and the reason why it does not.
     */
    public Optional<String> nearest() {
        return FleetMatcher.nearest(snapshot.fleets(), view).map(FleetMatcher.Nearest::message);
    }
}
