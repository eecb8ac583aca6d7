package dev.myriarch.platform.auth;

import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.platform.cluster.KeyValueStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A token that lets somebody in once, whichever replica is asked. The token of the settings is read
 * anew each time, so a new one in its file works without a restart. Thread-safe.
 */
final class OneTimeToken {
    private static final String USED = "auth/used-token/";

    /** Nobody writes the same token into the file again after this time. */
    private static final Duration REMEMBERED = Duration.ofDays(3650);

    /** Anybody may ask whether there is a token, and not each question is one to the database. */
    private static final Duration KNOWN_FOR = Duration.ofSeconds(5);

    private final Supplier<Secret> current;
    private final KeyValueStore marks;
    private final InstantSource clock;

    /** What was found last; of several threads that look at the same time any may win. */
    private volatile Known known = new Known(false, Instant.MIN);

    OneTimeToken(Supplier<Secret> current, KeyValueStore marks, InstantSource clock) {
        this.current = current;
        this.marks = marks;
        this.clock = clock;
    }

    boolean isUnused() {
        Instant now = clock.instant();
        Known last = known;
        if (now.isBefore(last.until())) {
            return last.unused();
        }
        boolean unused = readable().filter(token -> marks.find(key(token)).isEmpty()).isPresent();
        known = new Known(unused, now.plus(KNOWN_FOR));
        return unused;
    }

    /**
     * Somebody may have removed the file after its use, which is no failure of the sign-in page.
     */
    private Optional<Secret> readable() {
        try {
            return Optional.of(current.get());
        } catch (MyriarchException unreadable) {
            return Optional.empty();
        }
    }

    /** True for the right token, the first time. */
    boolean use(Secret text) {
        Secret token = current.get();
        boolean first =
                token.matches(text.reveal())
                        && marks.putIfAbsent(key(token), new byte[0], REMEMBERED);
        if (first) {
            known = new Known(false, clock.instant().plus(KNOWN_FOR));
        }
        return first;
    }

    private static String key(Secret token) {
        return USED + Sha256.hex(token.reveal());
    }

    private record Known(boolean unused, Instant until) {}
}
