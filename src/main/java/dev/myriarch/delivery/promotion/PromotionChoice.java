package dev.myriarch.delivery.promotion;

import dev.myriarch.delivery.promotion.hotfix.PromotionOutcome;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.names.ShortRevision;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What an operator's promotion would give a fleet. The preview and the action both use it.
 *
 * @param revision the waiting one that the operator named
 * @param carried the revisions that would reach the fleet and that change it, the oldest first
 */
public record PromotionChoice(
        Promotion promotion,
        String revision,
        boolean isHotfix,
        PromotionOutcome outcome,
        List<Carried> carried) {
    /** Stands in for the operator while nothing is stored. */
    static final PromotionStep.Skip PREVIEW = new PromotionStep.Skip("", "", Instant.EPOCH);

    private static final int MIN_PREFIX = 4;
    private static final int ID_DIGITS = 16;
    private static final Set<Stage.Reason> FAILURES =
            Set.of(Stage.Reason.FAILING, Stage.Reason.REVERTED, Stage.Reason.FAILED);

    public PromotionChoice {
        carried = List.copyOf(carried);
    }

    /**
     * @param revision a waiting revision or its first digits; empty for the latest
     */
    public record Request(String revision, boolean isHotfix) {}

    /**
     * @param parent the revision before it; empty for the first one of a fleet
     */
    public record Carried(String parent, Stage stage, boolean hasFailed) {}

    /**
     * @param failed see {@link #failedUpstream}
     * @throws MyriarchException when that revision does not wait
     */
    static PromotionChoice of(
            Promotion promotion, Request request, HotfixCheck hotfixes, Set<String> failed) {
        int index = find(promotion, request.revision());
        String revision = promotion.steps().get(index).revision();
        if (request.isHotfix()) {
            return new PromotionChoice(
                    promotion,
                    revision,
                    true,
                    hotfixes.check(promotion, index),
                    List.of(carried(promotion, index, failed)));
        }
        int last = lastCarried(promotion, index);
        return new PromotionChoice(
                promotion,
                revision,
                false,
                refusal(promotion, index)
                        .<PromotionOutcome>map(PromotionOutcome.Refused::new)
                        .orElseGet(() ->
                                new PromotionOutcome.Accepted(
                                        promotion.steps().get(last).source())),
                IntStream.rangeClosed(promotion.promotedIndex() + 1, last)
                        .filter(each -> isWaiting(promotion, promotion.steps().get(each)))
                        .mapToObj(each -> carried(promotion, each, failed))
                        .toList());
    }

    /**
     * The index of the last step that is promoted if this step's wait is skipped. Later steps that
     * have nothing else to wait for are promoted too.
     */
    private static int lastCarried(Promotion promotion, int index) {
        Promotion next =
                PromotionRules.advance(
                        PromotionRules.skip(promotion, index, PREVIEW),
                        Optional.empty(),
                        promotion.observedAt());
        return Math.max(index, promotion.indexOf(next.base().revision()));
    }

    /**
     * Tests whether the promotion of a waiting revision, except as a hotfix, carries another one
     * that has failed.
     */
    public static Predicate<String> carriesOtherFailure(
            Promotion promotion, Function<String, FleetRevisions> fleets) {
        Set<String> marked = failedUpstream(promotion, fleets);
        List<Integer> failed =
                IntStream.range(promotion.promotedIndex() + 1, promotion.steps().size())
                        .filter(each -> isWaiting(promotion, promotion.steps().get(each)))
                        .filter(each -> carried(promotion, each, marked).hasFailed())
                        .boxed()
                        .toList();
        return revision -> {
            int index = promotion.indexOf(revision);
            return index > promotion.promotedIndex()
                    && failed.stream()
                            .filter(each -> each != index)
                            .findFirst()
                            .filter(first ->
                                    first < index || first <= lastCarried(promotion, index))
                            .isPresent();
        };
    }

    /** The revisions whose own rollout has an open failure in an upstream fleet. */
    static Set<String> failedUpstream(
            Promotion promotion, Function<String, FleetRevisions> fleets) {
        return promotion.after().fleets().stream()
                .flatMap(upstream -> fleets.apply(upstream).openMarks().stream())
                .filter(Mark::isOfConfiguration)
                .map(Mark::revision)
                .collect(Collectors.toSet());
    }

    static boolean isWaiting(Promotion promotion, PromotionStep step) {
        return !step.own().isEmpty() && HotfixRules.of(promotion, step).isEmpty();
    }

    private static Carried carried(Promotion promotion, int index, Set<String> failed) {
        PromotionStep step = promotion.steps().get(index);
        Stage stage = Stages.of(promotion, step.revision()).orElseThrow();
        boolean hasFailed =
                stage.waits().stream()
                                .anyMatch(each ->
                                        each.revision().equals(step.revision())
                                                && FAILURES.contains(each.reason()))
                        || failed.contains(step.revision())
                        || step.soaks().values().stream()
                                .anyMatch(soak ->
                                        (soak.state() == Soak.State.FAILED
                                                        && !isInherited(promotion, index, soak))
                                                || soak.notes().isFixed());
        return new Carried(
                index == 0 ? "" : promotion.steps().get(index - 1).revision(), stage, hasFailed);
    }

    private static boolean isInherited(Promotion promotion, int index, Soak soak) {
        return soak.notes()
                .failure()
                .filter(each -> promotion.indexOf(each.revision()) < index)
                .isPresent();
    }

    private static Optional<String> refusal(Promotion promotion, int index) {
        PromotionStep step = promotion.steps().get(index);
        if (index < HotfixRules.floor(promotion)) {
            return Optional.of(
                    "that revision lacks a hotfix of the fleet; promote %s or a later one"
                            .formatted(
                                    ShortRevision.of(
                                            HotfixRules.promotable(promotion, step.revision()))));
        }
        boolean isReplaced =
                step.progress().isReplaced()
                        || Stages.of(promotion, step.revision()).orElseThrow().state()
                                == Stage.State.REPLACED;
        return Optional.of(
                        "a later commit has undone or changed a value of that revision; promote the later one")
                .filter(_ -> isReplaced && index < promotion.steps().size() - 1);
    }

    private static int find(Promotion promotion, String wanted) {
        if (wanted.isEmpty()) {
            return promotion.steps().size() - 1;
        }
        List<String> found =
                promotion.pending().stream()
                        .map(PromotionStep::revision)
                        .filter(each ->
                                each.equals(wanted)
                                        || (wanted.length() >= MIN_PREFIX
                                                && each.startsWith(wanted)))
                        .distinct()
                        .toList();
        if (found.size() != 1) {
            throw new MyriarchException(
                    ErrorCode.PRECONDITION_FAILED,
                    "%s waiting revision of fleet %s matches; the latest is %s"
                            .formatted(
                                    found.isEmpty() ? "no" : "more than one",
                                    promotion.fleet(),
                                    ShortRevision.of(promotion.steps().getLast().revision())));
        }
        return promotion.indexOf(found.getFirst());
    }

    /** Empty when it is refused. */
    public Optional<PromotedRevision> target() {
        return outcome instanceof PromotionOutcome.Accepted(PromotedRevision target)
                ? Optional.of(target)
                : Optional.empty();
    }

    /** Of the named revision. */
    public Stage stage() {
        return Stages.of(promotion, revision).orElseThrow();
    }

    /** How many revisions that change the fleet it does not carry. */
    public int staysWaiting() {
        Set<String> gone =
                carried.stream().map(each -> each.stage().revision()).collect(Collectors.toSet());
        return (int)
                promotion.pending().stream()
                        .filter(step ->
                                isWaiting(promotion, step) && !gone.contains(step.revision()))
                        .count();
    }

    /**
     * Changes with what the fleet would get and with what has failed, but not with soak time or
     * with commits for other fleets.
     */
    public String id() {
        Stream<String> head =
                Stream.of(
                        promotion.fleet(),
                        isHotfix ? target().map(PromotedRevision::revision).orElse("") : "");
        return Sha256.hex(
                        Stream.concat(
                                        head,
                                        carried.stream()
                                                .map(each ->
                                                        each.stage().revision()
                                                                + " "
                                                                + each.hasFailed()))
                                .collect(Collectors.joining("\n")))
                .substring(0, ID_DIGITS);
    }
}
