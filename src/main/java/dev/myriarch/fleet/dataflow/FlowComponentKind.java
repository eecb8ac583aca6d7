package dev.myriarch.fleet.dataflow;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The role of a collector component. Kinds that tell most about lost data come first. */
public enum FlowComponentKind {
    EXPORTER,
    RECEIVER,
    PROCESSOR,
    CONNECTOR,
    EXTENSION;

    private final String text = name().toLowerCase(Locale.ROOT);

    public String text() {
        return text;
    }

    public static Optional<FlowComponentKind> parse(String text) {
        return Stream.of(values()).filter(kind -> kind.text().equals(text)).findFirst();
    }
}
