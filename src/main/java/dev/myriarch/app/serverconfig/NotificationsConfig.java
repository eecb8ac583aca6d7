package dev.myriarch.app.serverconfig;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.settings.SecretFile;
import dev.myriarch.lib.settings.Section;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Section {@code notifications}.
 *
 * @param offlinePercent share of a fleet that is many agents
 * @param offlineFor how long they have to be gone
 */
public record NotificationsConfig(List<Channel> channels, int offlinePercent, Duration offlineFor) {

    /**
     * @param type webhook, teams or slack
     * @param url a secret, as whoever has it can write to the channel
     * @param urlFile wins over {@code url}
     * @param events names, or beginnings of names that end with {@code *}; empty: all
     * @param minSeverity info, warning or critical
     */
    public record Channel(
            String name,
            String type,
            Secret url,
            Optional<SecretFile> urlFile,
            Optional<SecretFile> secretFile,
            List<String> events,
            String minSeverity) {
        public Channel {
            events = List.copyOf(events);
        }

        static Channel decode(Section section) {
            return new Channel(
                    section.text("name", ""),
                    section.choice("type", "webhook", List.of("webhook", "teams", "slack")),
                    section.secret("url"),
                    section.secretFile("urlFile"),
                    section.secretFile("secretFile"),
                    section.texts("events", List.of()),
                    section.choice("minSeverity", "info", List.of("info", "warning", "critical")));
        }
    }

    public NotificationsConfig {
        channels = List.copyOf(channels);
    }

    static NotificationsConfig decode(Section section) {
        return new NotificationsConfig(
                section.sections("channels", Channel::decode),
                section.integer("offlinePercent", 20, 1, 100),
                section.duration("offlineFor", "15m", "1m", "720h"));
    }
}
