package dev.myriarch.delivery.notify;

import java.time.Instant;
import java.util.Optional;

/**
 * How sending to a channel went last.
 *
 * @param event that was sent or tried last
 * @param succeededAt when the receiver took one last
 * @param failingSince the first failure after that
 * @param problem why the last one failed; empty when it did not
 */
public record ChannelState(
        String event,
        Instant at,
        Optional<Instant> succeededAt,
        Optional<Instant> failingSince,
        Optional<String> problem) {

    /** Where the states are kept. Thread-safe. */
    public interface Store {
        Optional<ChannelState> find(String channel);

        void save(String channel, ChannelState state);
    }

    /**
     * @param before empty when nothing was sent so far
     * @param problem empty when the receiver took it
     */
    public static ChannelState after(
            Optional<ChannelState> before,
            NotificationEvent event,
            Optional<String> problem,
            Instant now) {
        return problem.isEmpty()
                ? new ChannelState(
                        event.text(), now, Optional.of(now), Optional.empty(), Optional.empty())
                : new ChannelState(
                        event.text(),
                        now,
                        before.flatMap(ChannelState::succeededAt),
                        before.flatMap(ChannelState::failingSince).or(() -> Optional.of(now)),
                        problem);
    }
}
