package dev.myriarch.delivery.notify.io;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.notify.MessageBodies.Form;
import dev.myriarch.delivery.notify.NotificationEvent;
import dev.myriarch.delivery.notify.NotificationEvent.Severity;
import dev.myriarch.delivery.notify.NotificationRoute;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotificationChannelTest {
    @ParameterizedTest
    @CsvSource({
        "WEBHOOK, '', true",
        "WEBHOOK, rollout.*, true",
        "WEBHOOK, rollout.regression, true",
        "WEBHOOK, rollout.paused, false",
        "SLACK, rollout.paused, true",
        "TEAMS, rollout.paused, true",
        "SLACK, rollout.completed, false"
    })
    void regressionsAlsoReachChatChannelsForPausedRollouts(
            Form form, String pattern, boolean taken) {
        NotificationChannel channel =
                new NotificationChannel(
                        "ops",
                        form,
                        new NotificationRoute(
                                pattern.isEmpty() ? List.of() : List.of(pattern), Severity.WARNING),
                        () -> {
                            throw new AssertionError("routing must not read the URL");
                        },
                        Optional.empty());

        assertThat(channel.takes(NotificationEvent.ROLLOUT_REGRESSION)).isEqualTo(taken);
    }
}
