package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * The executor has put a target off. Kept beside the target's message, which during a rollback says
 * why it failed.
 *
 * @param since when the executor first did
 * @param until when to ask again
 */
public record Deferral(Waiting.Code code, String reason, Instant since, Instant until) {
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

    /** The pause is a quarter of the wait so far: a short wait stays short, a long one is cheap. */
    public static Instant backOff(Instant since, Instant now) {
        Duration pause = Duration.ofMillis(Duration.between(since, now).toMillis() / 4);
        return now.plus(pause.compareTo(LONGEST_PAUSE) < 0 ? pause : LONGEST_PAUSE);
    }

    Value toValue() {
        return Value.ofTexts(
                Map.of(
                        "code",
                        code.text(),
                        "reason",
                        reason,
                        "since",
                        since.toString(),
                        "until",
                        until.toString()));
    }

    static Deferral of(JsonObject stored) {
        return new Deferral(
                Waiting.Code.of(stored.text("code")),
                stored.text("reason"),
                Instant.parse(stored.text("since")),
                Instant.parse(stored.text("until")));
    }
}
