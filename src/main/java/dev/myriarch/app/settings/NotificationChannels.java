package dev.myriarch.app.settings;

import dev.myriarch.app.serverconfig.NotificationsConfig;
import dev.myriarch.delivery.notify.MessageBodies.Form;
import dev.myriarch.delivery.notify.NotificationEvent;
import dev.myriarch.delivery.notify.NotificationEvent.Severity;
import dev.myriarch.delivery.notify.NotificationRoute;
import dev.myriarch.delivery.notify.io.NotificationChannel;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.settings.ConfigException;
import dev.myriarch.lib.settings.Problem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Makes the channels of the settings. */
final class NotificationChannels {
    private NotificationChannels() {}

    /**
     * @throws ConfigException when a channel wants an event that there is not, or a file with a
     *     secret cannot be used
     */
    static ServerSettings.Notifications of(NotificationsConfig notifications) {
        List<NotificationChannel> channels = new ArrayList<>();
        for (NotificationsConfig.Channel channel : notifications.channels()) {
            NotificationRoute route =
                    new NotificationRoute(channel.events(), Severity.of(channel.minSeverity()));
            if (!route.unknown().isEmpty()) {
                throw unknown(channels.size(), route.unknown().getFirst());
            }
            channels.add(
                    new NotificationChannel(
                            channel.name(),
                            Form.valueOf(channel.type().toUpperCase(Locale.ROOT)),
                            route,
                            url(channel),
                            channel.secretFile().map(BootstrapSecrets::eachTime)));
        }
        return new ServerSettings.Notifications(
                channels, notifications.offlinePercent(), notifications.offlineFor());
    }

    private static Supplier<Secret> url(NotificationsConfig.Channel channel) {
        return channel.urlFile().map(BootstrapSecrets::eachTime).orElse(channel::url);
    }

    private static ConfigException unknown(int index, String pattern) {
        String all =
                Arrays.stream(NotificationEvent.values())
                        .map(NotificationEvent::text)
                        .collect(Collectors.joining(", "));
        return new ConfigException(
                List.of(
                        new Problem(
                                "notifications.channels[%d].events".formatted(index),
                                Optional.empty(),
                                "unknown event %s; valid events are %s".formatted(pattern, all))));
    }
}
