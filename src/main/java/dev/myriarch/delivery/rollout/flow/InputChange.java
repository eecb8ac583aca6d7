package dev.myriarch.delivery.rollout.flow;

/**
 * Items per second of one signal in the receivers that a change alters, adds or removes. Summed
 * over agents, so that senders which move between them cancel out.
 *
 * @param variance of the difference, from the variation between reports
 */
public record InputChange(double before, double after, double variance) {
    InputChange plus(InputChange other) {
        return new InputChange(
                before + other.before, after + other.after, variance + other.variance);
    }

    boolean hasFallen() {
        return before - after
                > Math.max(
                        ByteChange.STANDARD_ERRORS * Math.sqrt(variance),
                        ByteChange.MIN_MARGIN_SHARE * before);
    }
}
