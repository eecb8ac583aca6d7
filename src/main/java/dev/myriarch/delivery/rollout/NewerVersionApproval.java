package dev.myriarch.delivery.rollout;

/**
 * The approval that a rollout with {@link RolloutFlag#REPLACES_NEWER} needs under every policy. It
 * belongs to no planned wave, because a wave whose hosts have all left passes without one.
 */
public final class NewerVersionApproval {
    private NewerVersionApproval() {}

    public static boolean isDue(Rollout rollout) {
        return RolloutFlag.REPLACES_NEWER.isOn(rollout)
                && rollout.waves().stream().allMatch(wave -> wave.approval().isEmpty());
    }

    /** The end of a sentence about a wave's approval; empty unless this one is due. */
    public static String why(Rollout rollout) {
        return isDue(rollout)
                ? ": hosts may have newer %s than the server, as after a restore, and would go back to a retired value"
                        .formatted(rollout.change().kind().text())
                : "";
    }
}
