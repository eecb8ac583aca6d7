package dev.myriarch.lib.base.names;

/** The collector and supervisor that users get unless they choose a version. */
public final class DefaultCollector {
    /**
     * A release of opentelemetry-collector-releases, which publishes both binaries under one
     * version. The end-to-end tests run it, and {@code DefaultCollectorTest} writes it into the
     * installers and the chart. Changing it upgrades the hosts and pods that name no version.
     */
    public static final String VERSION = "0.164.0";

    /**
     * The release of new repositories and the guides. Its supervisor has {@code stop_grace_period},
     * which gives a stopping collector the time to flush its queues.
     */
    public static final String RECOMMENDED = "0.166.0";

    private DefaultCollector() {}
}
