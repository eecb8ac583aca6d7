package dev.myriarch.lib.base.names;

/** The collector and supervisor that users get unless they choose a version. */
public final class DefaultCollector {
    /**
     * A release of opentelemetry-collector-releases, which publishes both binaries under one
     * version. The end-to-end tests run it, and {@code DefaultCollectorTest} writes it into the
     * installers, the chart and the guides.
     */
    public static final String VERSION = "0.164.0";

    private DefaultCollector() {}
}
