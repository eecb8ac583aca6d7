package dev.myriarch.delivery.recovery;

import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.PromotionStore;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.FleetRenderer.Verdict;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.RevisionStore;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the ended pins that must apply again. After an undo in staging and production, the pin of
 * production ends, because the withdrawn promotion holds the change. A commit that removes or
 * replaces an upstream fleet ends that wait, and would deliver the undone change. Thread-safe.
 */
public record EndedPins(
        RevisionStore revisions, FleetRenderer renderer, PromotionStore promotions) {

    /**
     * Call before the promotions have taken the commit. Each pin is to the fleet's last good
     * revision, so that a later hotfix stays.
     */
    public List<Pin> neededBy(Snapshot commit) {
        List<Pin> ended = revisions.pinsEndedByGit();
        if (ended.isEmpty()) {
            return List.of();
        }
        Set<String> pinned = revisions.pins().keySet();
        return promotions.all().values().stream()
                .filter(promotion -> !pinned.contains(promotion.fleet()))
                .flatMap(promotion ->
                        ended.stream()
                                .filter(pin -> promotion.isWithdrawn(pin.reverted().revision()))
                                .flatMap(pin -> restored(pin, promotion).stream())
                                .filter(pin -> isNeeded(pin, promotion, commit.declared()))
                                .limit(1))
                .toList();
    }

    /** Empty for the pin of another fleet. The entries follow a renamed fleet; the pin does not. */
    private Optional<Pin> restored(Pin ended, Promotion promotion) {
        FleetRevisions own = revisions.read(promotion.fleet());
        boolean isOwn =
                own.entries().stream()
                        .anyMatch(each -> each.rollout().equals(Optional.of(ended.id())));
        Pin checked = ended.checked(promotion.steps().getLast().revision(), List.of());
        return own.good()
                .filter(_ -> isOwn)
                .map(good ->
                        new Pin(
                                ended.id(),
                                promotion.fleet(),
                                Pin.State.ACTIVE,
                                good.revision(),
                                good.declaredAs(),
                                checked.reverted(),
                                ended.request()));
    }

    private boolean isNeeded(Pin pin, Promotion promotion, Snapshot commit) {
        return fleetsOf(pin, commit).stream()
                .filter(fleet -> !fleet.upstreams().containsAll(promotion.after().fleets()))
                .anyMatch(fleet -> wouldGetUndoneChange(fleet, pin, commit));
    }

    private List<Fleet> fleetsOf(Pin pin, Snapshot commit) {
        return commit.fleet(pin.fleet())
                .map(List::of)
                .orElseGet(() ->
                        renderer.successors(pin, commit).stream()
                                .flatMap(name -> commit.fleet(name).stream())
                                .toList());
    }

    private boolean wouldGetUndoneChange(Fleet fleet, Pin pin, Snapshot commit) {
        Pin inherited = pin.requestedAgain(fleet.name(), pin.id());
        return renderer.losesUpstream(inherited, commit)
                && renderer.judge(inherited, commit, pin.fleet(), (_, _) -> false, (_, _) -> false)
                        instanceof Verdict.Stays;
    }
}
