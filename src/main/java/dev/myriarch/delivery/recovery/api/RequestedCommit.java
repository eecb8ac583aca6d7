package dev.myriarch.delivery.recovery.api;

import dev.myriarch.delivery.recovery.commit.AppliedCommit;
import dev.myriarch.delivery.recovery.commit.FleetAction;
import dev.myriarch.delivery.rollout.api.CommitLookup;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.fleet.gitops.sync.SyncResult;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.CommitSummaryDto;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * The commit in the path of a request, and the fleets to act on.
 *
 * @param fleets the named ones, or else those of the commit that the caller may change; sorted
 */
record RequestedCommit(
        Snapshot active, AppliedCommit commit, List<String> fleets, Principal caller) {
    /** The server renders each of them within the request. */
    private static final int MAX_FLEETS = 100;

    static RequestedCommit of(
            ActiveSnapshot snapshot, CommitLookup commits, ApiRequest request, List<String> named) {
        Principal caller = request.required(Principal.class);
        FleetScope scope = caller.fleets();
        String prefix = request.path("sha").toLowerCase(Locale.ROOT);
        CommitSummaryDto sync = commits.visible().apply(scope).find(prefix);
        Optional<Snapshot> active = snapshot.reload();
        if (active.isEmpty()
                || (sync.shippedWith().isEmpty()
                        && !sync.result().equals(SyncResult.APPLIED.text()))) {
            throw new MyriarchException(
                    ErrorCode.PRECONDITION_FAILED,
                    "the server has not applied commit %s, so no fleet has it or waits for it; see why with: myrctl describe commit %s"
                            .formatted(prefix, prefix));
        }
        String revision = sync.shippedWith().orElse(sync.sha());
        AppliedCommit commit =
                AppliedCommit.find(commits.history().log(List.of(revision)), revision, prefix)
                        .filter(each -> each.fleets().keySet().stream().anyMatch(scope::sees))
                        .orElseThrow(() ->
                                new MyriarchException(
                                        ErrorCode.PRECONDITION_FAILED,
                                        "the server knows of no change by commit %s to %s"
                                                .formatted(
                                                        prefix,
                                                        scope.seesAll()
                                                                ? "a fleet"
                                                                : "your fleets")));
        for (String name : named) {
            if (!scope.sees(name)
                    || (active.get().fleet(name).isEmpty() && !commit.fleets().containsKey(name))) {
                throw RequestedFleet.unknown(name);
            }
        }
        List<String> fleets =
                (named.isEmpty()
                                ? commit.fleets().keySet().stream().filter(scope::changes)
                                : named.stream())
                        .distinct()
                        .sorted()
                        .toList();
        if (fleets.size() > MAX_FLEETS) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST,
                    "one request acts on at most %d fleets, not %d; name some of them"
                            .formatted(MAX_FLEETS, fleets.size()));
        }
        return new RequestedCommit(active.get(), commit, fleets, caller);
    }

    /**
     * Asks the planner about each fleet that the commit changes and that the caller may operate.
     */
    List<FleetAction> plan(Function<String, FleetAction> planner) {
        return fleets.stream()
                .map(fleet -> {
                    if (!caller.fleets().changes(fleet)) {
                        return new FleetAction.Skip(
                                fleet,
                                FleetAction.Reason.REFUSED,
                                "you may not change fleet " + fleet);
                    }
                    return commit.fleets().containsKey(fleet)
                            ? planner.apply(fleet)
                            : new FleetAction.Skip(
                                    fleet,
                                    FleetAction.Reason.NONE,
                                    "the commit does not change fleet " + fleet);
                })
                .toList();
    }

    RequestedFleet in(String fleet) {
        return new RequestedFleet(active, active.fleet(fleet).orElseThrow(), caller);
    }

    int otherFleets() {
        return (int)
                commit.fleets().keySet().stream().filter(each -> !fleets.contains(each)).count();
    }
}
