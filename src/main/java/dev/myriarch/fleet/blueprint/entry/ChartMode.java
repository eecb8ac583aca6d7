package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Optional;
import java.util.stream.Stream;

/** A workload of the collector chart. */
public enum ChartMode implements LowerCaseEnum {
    NODE,
    CLUSTER,
    GATEWAY;

    public static Optional<ChartMode> parse(String text) {
        return Stream.of(values()).filter(mode -> mode.text().equals(text)).findFirst();
    }
}
