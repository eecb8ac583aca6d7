package dev.myriarch.app.serverconfig;

import dev.myriarch.lib.settings.Section;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Section {@code outbound}.
 *
 * @param allowedCidrs private destinations that are allowed besides public ones
 * @param proxyUrl http address; empty: none
 */
public record OutboundConfig(List<String> allowedCidrs, Optional<Path> caFile, String proxyUrl) {
    public OutboundConfig {
        allowedCidrs = List.copyOf(allowedCidrs);
    }

    static OutboundConfig decode(Section section) {
        return new OutboundConfig(
                section.texts("allowedCidrs", List.of()),
                section.path("caFile"),
                section.text("proxyUrl", ""));
    }
}
