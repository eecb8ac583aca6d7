package dev.myriarch.updater.settings;

import dev.myriarch.lib.settings.ListenAddress;
import dev.myriarch.lib.settings.Section;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Section {@code container}: the updater as the first process of a container.
 *
 * @param supervisorCommand program and arguments; empty outside of containers
 * @param seedBinary the collector of the image
 */
public record ContainerRules(
        List<String> supervisorCommand,
        Optional<Path> seedBinary,
        SeedPolicy seedPolicy,
        Duration stopTimeout,
        Restarts restarts,
        ListenAddress healthListen) {
    private static final ListenAddress HEALTH = new ListenAddress("0.0.0.0", 13135);

    public ContainerRules {
        supervisorCommand = List.copyOf(supervisorCommand);
    }

    /** Which collector runs when the image and the volume have different ones. */
    public enum SeedPolicy {
        NEWEST,
        IMAGE
    }

    /**
     * What happens when the supervisor ends by itself.
     *
     * @param delay before the first start, doubled up to a minute
     * @param most within {@code window}; one more ends the container
     */
    public record Restarts(Duration delay, int most, Duration window) {}

    static ContainerRules decode(Section section) {
        return new ContainerRules(
                section.texts("supervisorCommand", List.of()),
                section.path("seedBinary"),
                section.choice("seedPolicy", "newest", List.of("newest", "image")).equals("image")
                        ? SeedPolicy.IMAGE
                        : SeedPolicy.NEWEST,
                section.duration("stopTimeout", "30s", "1s", "1h"),
                new Restarts(
                        section.duration("restartDelay", "2s", "10ms", "60s"),
                        section.integer("maxRestarts", 5, 0, 1000),
                        section.duration("restartWindow", "10m", "1s", "24h")),
                section.address("healthListen", HEALTH));
    }
}
