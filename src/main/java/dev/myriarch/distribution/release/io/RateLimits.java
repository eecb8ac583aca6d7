package dev.myriarch.distribution.release.io;

import dev.myriarch.distribution.release.ReleaseSource.RateLimit;
import dev.myriarch.lib.outbound.HttpStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads how often GitHub may be asked. */
final class RateLimits {
    /** The longest that a wrong or hostile answer can keep us from asking. */
    private static final Duration LONGEST = Duration.ofHours(2);

    private RateLimits() {}

    /** Empty where the server has no limits, as GitHub Enterprise may. */
    static Optional<RateLimit> of(HttpStream answer, Instant now) {
        OptionalLong limit = number(answer, "X-RateLimit-Limit");
        OptionalLong remaining = number(answer, "X-RateLimit-Remaining");
        OptionalLong reset = number(answer, "X-RateLimit-Reset");
        OptionalLong pause = number(answer, "Retry-After");
        if (pause.isPresent() && (answer.status() == 403 || answer.status() == 429)) {
            Instant end = now.plusSeconds(Math.min(pause.getAsLong(), LONGEST.toSeconds()));
            return Optional.of(new RateLimit(limit.orElse(0), 0, end));
        }
        if (limit.isEmpty() || remaining.isEmpty() || reset.isEmpty()) {
            return Optional.empty();
        }
        Instant end =
                Instant.ofEpochSecond(
                        Math.min(reset.getAsLong(), now.plus(LONGEST).getEpochSecond()));
        return Optional.of(new RateLimit(limit.getAsLong(), remaining.getAsLong(), end));
    }

    private static OptionalLong number(HttpStream answer, String header) {
        Optional<String> text = answer.header(header).filter(each -> each.matches("\\d{1,15}"));
        return text.isPresent()
                ? OptionalLong.of(Long.parseLong(text.get()))
                : OptionalLong.empty();
    }
}
