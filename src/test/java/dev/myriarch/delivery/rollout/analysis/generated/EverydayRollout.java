package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.delivery.rollout.analysis.generated.GeneratedRollout.End;
import dev.myriarch.delivery.rollout.analysis.generated.GeneratedRollout.Result;
import dev.myriarch.testing.FindingAdvice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An everyday commit from its sample to the end of its rollout. The author of a harmless one
 * follows the advice of its findings, and nobody acts on a bad one.
 *
 * @param isAsked {@code add change} had a question for the author before the merge
 * @param namedHosts those that the verdict names as far from the others
 * @param log the declarations and findings, in order
 */
record EverydayRollout(
        EverydayKind kind,
        Scenario scenario,
        Verdict verdict,
        boolean isAsked,
        List<Integer> namedHosts,
        List<String> log) {
    /** From a pause to the commit that follows its advice. */
    private static final Duration REACTION = Duration.ofMinutes(5);

    /** A pause that lasts this long counts as one that does not end. */
    private static final Duration LASTING_PAUSE = Duration.ofMinutes(15);

    enum Verdict {
        PASSED,
        /** Completed without a pause, and with an unproven part. */
        INCONCLUSIVE,
        /** Paused, and went on without anyone's action. */
        RESUMED,
        CORRECTED_ONCE,
        /** Needed further corrections, or stayed paused after one. */
        ADVICE_NOT_ENOUGH,
        /** Stays stopped without advice; a bad change, by a finding that is not about items. */
        STOPPED_OTHERWISE,
        NOT_MERGED,
        STOPPED_AT_CANARY,
        STOPPED_LATER,
        STOPPED_IN_LAST_WAVE
    }

    static EverydayRollout run(long seed) {
        List<EverydayKind> kinds = List.of(EverydayKind.values());
        return run(seed, kinds.get(Math.floorMod(seed, kinds.size())));
    }

    static EverydayRollout run(long seed, EverydayKind kind) {
        Scenario scenario = EverydayScenario.of(seed, kind);
        var rollout = new GeneratedRollout(scenario);
        GeneratedAuthor.Proposal proposal =
                GeneratedAuthor.propose(kind, scenario, rollout.fleet());
        List<String> log =
                new ArrayList<>(List.of("declared " + FindingAdvice.entries(proposal.file())));
        rollout.underInitPolicy(proposal.file());
        Verdict verdict =
                kind.group != EverydayKind.Group.BAD
                        ? followAdvice(rollout, proposal.file(), log)
                        : proposal.showsFault() ? Verdict.NOT_MERGED : leaveAlone(rollout, log);
        return new EverydayRollout(
                kind,
                scenario,
                verdict,
                proposal.isAsked(),
                rollout.namedHosts(),
                List.copyOf(log));
    }

    private static Verdict followAdvice(
            GeneratedRollout rollout, String proposed, List<String> log) {
        Result result = rollout.run(Duration.ZERO);
        if (result.end() == End.COMPLETED) {
            return passed(rollout);
        }
        String file = proposed;
        int corrections = 0;
        while (result.end() == End.STOPPED && corrections < FindingAdvice.MAX_CORRECTIONS) {
            log.addAll(rollout.findings());
            Optional<Result> next = rollout.awaitEndOfPause(REACTION);
            if (next.isEmpty()) {
                String corrected =
                        FindingAdvice.follow(GeneratedAuthor.FLEET, file, rollout.findings());
                if (!corrected.equals(file)) {
                    file = corrected;
                    corrections++;
                    log.add("corrected to " + FindingAdvice.entries(file));
                    rollout.underInitPolicy(file);
                }
                next = rollout.awaitEndOfPause(LASTING_PAUSE);
            }
            if (next.isEmpty()) {
                log.add("stays paused: " + rollout.findings());
                break;
            }
            result = next.get();
        }
        boolean isCompleted = result.end() == End.COMPLETED;
        if (corrections == 0) {
            return isCompleted ? Verdict.RESUMED : Verdict.STOPPED_OTHERWISE;
        }
        return isCompleted && corrections == 1 ? Verdict.CORRECTED_ONCE : Verdict.ADVICE_NOT_ENOUGH;
    }

    private static Verdict leaveAlone(GeneratedRollout rollout, List<String> log) {
        Result result = rollout.run(Duration.ZERO);
        if (result.end() == End.COMPLETED) {
            return passed(rollout);
        }
        log.addAll(rollout.findings());
        if (!rollout.hasFindingAboutItems()) {
            return Verdict.STOPPED_OTHERWISE;
        }
        if (rollout.awaitEndOfPause(LASTING_PAUSE).isPresent()) {
            return Verdict.RESUMED;
        }
        if (result.wave() == 0) {
            return Verdict.STOPPED_AT_CANARY;
        }
        return rollout.isInLastWave() ? Verdict.STOPPED_IN_LAST_WAVE : Verdict.STOPPED_LATER;
    }

    private static Verdict passed(GeneratedRollout rollout) {
        return rollout.hasDoubt() ? Verdict.INCONCLUSIVE : Verdict.PASSED;
    }

    boolean namesHarmedHost() {
        return namedHosts.stream().anyMatch(kind::hidesHarmOn);
    }

    /** A harmless change completed without a pause, or a bad one stays stopped. */
    boolean isRight() {
        return switch (verdict) {
            case PASSED, INCONCLUSIVE -> kind.group != EverydayKind.Group.BAD;
            case NOT_MERGED, STOPPED_AT_CANARY, STOPPED_LATER, STOPPED_IN_LAST_WAVE -> true;
            case RESUMED, CORRECTED_ONCE, ADVICE_NOT_ENOUGH, STOPPED_OTHERWISE -> false;
        };
    }
}
