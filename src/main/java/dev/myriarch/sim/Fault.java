package dev.myriarch.sim;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Something that goes wrong on hosts.
 *
 * @param duration how long, for what lasts
 */
record Fault(Kind kind, Duration duration) {
    enum Kind implements LowerCaseEnum {
        /** The network is gone, without a word, and comes back. */
        CUT,
        /** All connections end at once, and everybody comes back at once. */
        STORM,
        /** The collector is killed and is started again. */
        CRASH,
        /** The memory limiter refuses data. */
        UNHEALTHY,
        /** The backends respond 401, and the data is dropped. */
        UNAUTHORIZED,
        /** The backends refuse connections, and the queues grow. */
        UNREACHABLE,
        /** The machine goes back to a snapshot from before its first configuration. */
        REVERT,
        /** A copy of the machine connects too, with the same instance UID. */
        CLONE,
        /** A pod is replaced: the agent shuts down, and one with a new name and UID starts. */
        REPLACE;

        static Optional<Kind> of(String text) {
            return Arrays.stream(values()).filter(kind -> kind.text().equals(text)).findFirst();
        }

        static List<String> texts() {
            return Arrays.stream(values()).map(Kind::text).toList();
        }
    }
}
