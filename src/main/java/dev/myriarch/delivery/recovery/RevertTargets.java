package dev.myriarch.delivery.recovery;

import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.names.ShortRevision;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The revisions that a fleet can be reverted to. Only revisions that the fleet ran are among them,
 * so an expedited revert cannot take a new commit past its approvals. Pure.
 *
 * @param earlier the latest first; a revision may occur more than once
 */
public record RevertTargets(String fleet, List<EarlierRevision> earlier, Optional<Pin> pin) {
    private static final int MIN_DIGITS = 4;

    /** Each revision once. */
    List<EarlierRevision> distinct() {
        Set<String> seen = new HashSet<>();
        return earlier.stream().filter(each -> seen.add(each.revision())).toList();
    }

    /**
     * The good revision before the latest commit that reached the fleet. For a pinned fleet it is
     * the pinned one, so that a repeated command never brings the reverted change back. A revision
     * whose failure has ended is not good either, so the default can take back several commits.
     */
    Optional<String> byDefault() {
        return pin.map(Pin::revision)
                .or(() ->
                        earlier.stream()
                                .filter(each -> each.good() && !each.byRevert())
                                .findFirst()
                                .map(EarlierRevision::revision));
    }

    private Optional<EarlierRevision> latestCommit() {
        return earlier.stream().filter(each -> !each.byRevert()).findFirst();
    }

    /**
     * @param name a revision or its first digits
     * @param labels gives the label of a revision in the fleet's status
     * @throws MyriarchException when it names none or several
     */
    String resolve(String name, UnaryOperator<String> labels) {
        List<String> all =
                Stream.concat(
                                pin.map(Pin::revision).stream(),
                                earlier.stream().map(EarlierRevision::revision))
                        .distinct()
                        .toList();
        if (all.contains(name)) {
            return name;
        }
        List<String> found =
                all.stream()
                        .filter(each -> name.length() >= MIN_DIGITS && each.startsWith(name))
                        .toList();
        if (found.size() == 1) {
            return found.getFirst();
        }
        String choices =
                all.stream()
                        .map(each -> ShortRevision.choice(each, labels.apply(each)))
                        .collect(Collectors.joining(", "));
        throw new MyriarchException(
                ErrorCode.PRECONDITION_FAILED,
                "%s %s that fleet %s can return to; %s"
                        .formatted(
                                Quote.of(name),
                                found.isEmpty() ? "is not a revision" : "matches several revisions",
                                fleet,
                                all.isEmpty() ? "it has none" : "choose from " + choices));
    }

    /**
     * The commits after {@code revision}, up to the latest one that reached the fleet, as {@code
     * A..B}. Empty when Git has nothing to undo.
     */
    String gitRange(String revision, String active) {
        String last = latestCommit().map(each -> each.replacedBy().sha()).orElse(active);
        // Without a later rollout of a commit, the revision is the latest one that the fleet got.
        boolean isBefore =
                earlier.stream()
                        .anyMatch(each -> !each.byRevert() && each.revision().equals(revision));
        return isBefore && !last.equals(revision)
                ? ShortRevision.of(revision) + ".." + ShortRevision.of(last)
                : "";
    }
}
