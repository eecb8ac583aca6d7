package dev.myriarch.delivery.rollout.policy;

import dev.myriarch.fleet.gitops.model.RolloutPolicy.FailureThreshold;

/** Whether too many agents of a wave failed. */
public final class Threshold {
    private Threshold() {}

    /** A share is reached exactly, without any rounding. */
    public static boolean isReached(FailureThreshold threshold, int failed, int total) {
        return failed > 0
                && (byNumber(threshold, failed)
                        || (threshold.maxFailedPercent() > 0
                                && failed * 100L >= threshold.maxFailedPercent() * (long) total));
    }

    /**
     * The most failures that do not reach it.
     *
     * @param total see {@code TargetCounts.eligible}
     */
    public static int allowed(FailureThreshold threshold, int total) {
        int byNumber = threshold.maxFailed() > 0 ? threshold.maxFailed() - 1 : total;
        long byShare =
                threshold.maxFailedPercent() > 0
                        ? (threshold.maxFailedPercent() * (long) total - 1) / 100
                        : total;
        return Math.clamp(byShare, 0, Math.min(byNumber, total));
    }

    private static boolean byNumber(FailureThreshold threshold, int failed) {
        return threshold.maxFailed() > 0 && failed >= threshold.maxFailed();
    }

    /** The number of failures that is too high, in words. */
    public static String words(FailureThreshold threshold) {
        String number = threshold.maxFailed() > 0 ? String.valueOf(threshold.maxFailed()) : "";
        String share = threshold.maxFailedPercent() > 0 ? threshold.maxFailedPercent() + " %" : "";
        return number.isEmpty() || share.isEmpty() ? number + share : number + " or " + share;
    }
}
