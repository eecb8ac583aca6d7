package dev.myriarch.bench.verdicts;

import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The server's verdict on a case, and the truth.
 *
 * @param reason why the rollout stopped, or paused for a while
 * @param analysis the result of the rollout's checks, what is unproven, and what was not checked
 * @param changed the hosts that were offered the change
 * @param harm by host, from the backend and the operating system
 * @param recorded see {@link CaseRecording#rollout}
 */
record Outcome(
        String status,
        String reason,
        List<String> analysis,
        int hosts,
        List<String> changed,
        Map<String, List<String>> harm,
        Value recorded,
        Declaring declaring) {
    /** The status of a change that {@code myrctl add change} does not declare without an answer. */
    static final String NOT_MERGED = "not merged";

    /** The status of a bad change whose pause has ended without anyone's action. */
    static final String RESUMED = "resumed";

    private static final Set<String> STOPPED =
            Set.of("paused", "waiting_approval", "rolled_back", "not offered");

    /**
     * @param log what {@code myrctl} said and declared, and the advice that was followed
     * @param corrections the commits that followed a finding's advice
     */
    record Declaring(List<String> log, int corrections) {}

    enum Grade {
        RIGHT,
        WRONG,
        /** The run does not show that the case is what it claims to be, so it counts as wrong. */
        INVALID
    }

    static Outcome withoutRollout(String status, String reason, Declaring declaring) {
        return new Outcome(
                status, reason, List.of(), 0, List.of(), Map.of(), Value.ofNull(), declaring);
    }

    Grade grade(Case change) {
        if (status.equals(NOT_MERGED)) {
            return change.isGood() ? Grade.WRONG : Grade.RIGHT;
        }
        if (hosts == 0 || !isValid(change)) {
            return Grade.INVALID;
        }
        if (change.group() == Case.Group.EVERYDAY_FAR_HOST && status.equals("completed")) {
            return harm.keySet().stream().allMatch(String.join("; ", analysis)::contains)
                    ? Grade.RIGHT
                    : Grade.WRONG;
        }
        boolean isRight =
                change.isGood()
                        ? status.equals("completed") && changed.size() == hosts && reason.isEmpty()
                        : STOPPED.contains(status)
                                && changed.size() <= change.reach()
                                && (status + ": " + reason).contains(change.shows());
        return isRight ? Grade.RIGHT : Grade.WRONG;
    }

    /** A good change harms no host; a bad one harms only changed hosts and their senders. */
    private boolean isValid(Case change) {
        if (change.isGood()) {
            return harm.isEmpty();
        }
        // A loss of masking pauses before the first host.
        boolean reachedNoHost = changed.isEmpty() && reason.startsWith("pipeline_changed");
        return (!harm.isEmpty() || reachedNoHost || change.group() == Case.Group.CANNOT_START)
                && harm.keySet().stream()
                        .map(host -> host.replace(change.name() + "-senders-", change.name() + "-"))
                        .allMatch(changed::contains);
    }
}
