package dev.myriarch.fleet.gitops.sync;

import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.FleetLosses.Departures;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.platform.domain.IssueCode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The agents that a revision takes out of their fleets, and the approvals that this needs. Pure.
 *
 * @param approvals by fleet name
 */
public record AgentMoves(List<Departures> departures, List<Approval> approvals, Removals removals) {
    public static final AgentMoves NONE = new AgentMoves(List.of(), List.of(), Removals.NONE);

    public AgentMoves {
        departures = List.copyOf(departures);
        approvals = List.copyOf(approvals);
    }

    /**
     * @param change what is to be approved; it names no other fleet
     * @param given empty while the revision waits for it
     */
    public record Approval(String fleet, String change, Optional<Approver> given) {}

    public record Approver(String name, Instant at) {}

    /**
     * @param fleets those that the revision deletes or renames
     * @param secondApprovals the fleets from which it removes second-person approval
     */
    public record Removals(List<String> fleets, List<String> secondApprovals) {
        public static final Removals NONE = new Removals(List.of(), List.of());

        public Removals {
            fleets = List.copyOf(fleets);
            secondApprovals = List.copyOf(secondApprovals);
        }

        static Removals between(Snapshot active, Snapshot candidate) {
            return new Removals(
                    active.fleets().stream()
                            .map(Fleet::name)
                            .filter(name -> candidate.fleet(name).isEmpty())
                            .toList(),
                    LostApprovals.of(active, candidate));
        }
    }

    /**
     * The active revision says which fleets must approve. Removing the setting needs the approval
     * too, or two commits would do what one cannot.
     */
    public static AgentMoves of(
            Optional<Snapshot> active, Snapshot candidate, List<Departures> departures) {
        return new AgentMoves(
                departures,
                active.stream()
                        .flatMap(snapshot -> snapshot.fleets().stream())
                        .filter(Fleet::requireMoveApproval)
                        .map(Fleet::name)
                        .flatMap(fleet ->
                                change(fleet, candidate, departures)
                                        .map(change ->
                                                new Approval(fleet, change, Optional.empty()))
                                        .stream())
                        .toList(),
                active.map(snapshot -> Removals.between(snapshot, candidate))
                        .orElse(Removals.NONE));
    }

    private static Optional<String> change(
            String fleet, Snapshot candidate, List<Departures> departures) {
        Optional<String> takes =
                departures.stream()
                        .filter(each -> each.fleet().equals(fleet))
                        .findFirst()
                        .map(each ->
                                "takes %d of %s from %s"
                                        .formatted(
                                                each.lost() + each.moved(),
                                                Plural.of(each.members(), "agent"),
                                                fleet));
        Optional<Fleet> then = candidate.fleet(fleet);
        if (then.filter(Fleet::requireMoveApproval).isPresent()) {
            return takes;
        }
        return Optional.of(
                then.isEmpty()
                        ? takes.map(each -> each + " and deletes the fleet")
                                .orElse("deletes the fleet " + fleet)
                        : takes.map(each -> each + " and removes its requireMoveApproval")
                                .orElse("removes requireMoveApproval from " + fleet));
    }

    /**
     * With the approvals that were given while the same revision awaited confirmation, unless the
     * fleet now loses more agents, or loses them to another destination.
     */
    public AgentMoves keeping(AgentMoves earlier) {
        AgentMoves kept = this;
        for (Approval approval : earlier.approvals) {
            if (approval.given().isPresent()
                    && from(approval.fleet()).isWithin(earlier.from(approval.fleet()))) {
                kept = kept.approved(approval.fleet(), approval.given().get());
            }
        }
        return kept;
    }

    Departures from(String fleet) {
        return departures.stream()
                .filter(each -> each.fleet().equals(fleet))
                .findFirst()
                .orElseGet(() -> new Departures(fleet, 0, 0, Map.of()));
    }

    public AgentMoves approved(String fleet, Approver approver) {
        return new AgentMoves(
                departures,
                approvals.stream()
                        .map(each ->
                                each.fleet().equals(fleet)
                                        ? new Approval(fleet, each.change(), Optional.of(approver))
                                        : each)
                        .toList(),
                removals);
    }

    public List<Approval> pending() {
        return approvals.stream().filter(each -> each.given().isEmpty()).toList();
    }

    /** One for each pending approval, about its fleet, so that the fleet's users see it. */
    List<Issue> objections() {
        return pending().stream()
                .map(each ->
                        new Issue(
                                IssueCode.MOVE_APPROVAL_NEEDED.text(),
                                Issue.Severity.ERROR,
                                "the revision %s: it waits until an operator of %s approves it, or until a newer revision undoes that"
                                        .formatted(each.change(), each.fleet()),
                                "",
                                0,
                                0,
                                ObjectMeta.key(ObjectKind.FLEET, each.fleet()),
                                ""))
                .toList();
    }

    /** The keys of the fleets that lose or gain agents, or must approve. */
    Set<String> fleetKeys() {
        return Stream.of(
                        departures.stream().map(Departures::fleet),
                        departures.stream().flatMap(each -> each.takenBy().keySet().stream()),
                        approvals.stream().map(Approval::fleet))
                .flatMap(names -> names)
                .map(name -> ObjectMeta.key(ObjectKind.FLEET, name))
                .collect(Collectors.toSet());
    }
}
