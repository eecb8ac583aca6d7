package dev.myriarch.delivery.rollout;

import java.util.Objects;

/** What came back when a check was asked. */
public sealed interface CheckReply {
    /**
     * An answer.
     *
     * @param value not NaN; may be infinite
     * @param text what there is to say about it besides, may be empty
     */
    record Measured(double value, String text) implements CheckReply {
        public Measured {
            Objects.requireNonNull(text, "text");
            if (Double.isNaN(value)) {
                throw new IllegalArgumentException("an answer is a number");
            }
        }
    }

    /** Somebody answered, and there is no number. */
    record Nothing(String text) implements CheckReply {
        public Nothing {
            Objects.requireNonNull(text, "text");
        }
    }

    /**
     * No answer, or none that could be used.
     *
     * @param text for people: who, and what to do
     */
    record Trouble(String text) implements CheckReply {
        public Trouble {
            Objects.requireNonNull(text, "text");
        }
    }
}
