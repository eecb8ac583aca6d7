package dev.myriarch.fleet.blueprint.entry;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A workload of the collector chart. */
public enum ChartMode {
    NODE,
    CLUSTER,
    GATEWAY;

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<ChartMode> parse(String text) {
        return Stream.of(values()).filter(mode -> mode.text().equals(text)).findFirst();
    }
}
