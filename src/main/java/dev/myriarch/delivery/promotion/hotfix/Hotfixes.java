package dev.myriarch.delivery.promotion.hotfix;

import dev.myriarch.fleet.gitops.model.PromotedRevision;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The hotfixes of one fleet. Pure.
 *
 * @param wanted in the order of their requests. One stays until the fleet has completed a revision
 *     that contains it, because the promotion of that revision can be withdrawn.
 * @param reverted those that an operator has reverted in the fleet, while Git still has them
 * @param composed what the fleet follows in place of its promoted revision
 */
public record Hotfixes(
        List<Hotfix> wanted, List<Hotfix> reverted, Optional<PromotedRevision> composed) {
    public static final Hotfixes NONE = new Hotfixes(List.of(), List.of(), Optional.empty());

    public Hotfixes {
        wanted = List.copyOf(wanted);
        reverted = List.copyOf(reverted);
    }

    public Stream<Hotfix> all() {
        return Stream.concat(wanted.stream(), reverted.stream());
    }

    /** The revisions whose files it needs to compose again, and to recognize a Git revert. */
    public Stream<String> keptRevisions() {
        return all().flatMap(each -> Stream.of(each.patch().parent(), each.revision()));
    }

    public Hotfixes plus(Hotfix fix) {
        Hotfixes others = without(each -> each.step() == fix.step());
        return new Hotfixes(
                Stream.concat(others.wanted.stream(), Stream.of(fix)).toList(),
                others.reverted,
                composed);
    }

    public Hotfixes without(Predicate<Hotfix> isGone) {
        return new Hotfixes(
                wanted.stream().filter(isGone.negate()).toList(),
                reverted.stream().filter(isGone.negate()).toList(),
                composed);
    }

    public Hotfixes reverting(Predicate<Hotfix> isReverted) {
        return new Hotfixes(
                wanted.stream().filter(isReverted.negate()).toList(),
                Stream.concat(reverted.stream(), wanted.stream().filter(isReverted)).toList(),
                composed);
    }

    public Hotfixes composedAs(PromotedRevision revision) {
        return new Hotfixes(wanted, reverted, Optional.of(revision));
    }

    public Hotfixes uncomposed() {
        return new Hotfixes(wanted, reverted, Optional.empty());
    }
}
