package dev.myriarch.delivery.opamp;

import dev.myriarch.delivery.opamp.spi.OpampSettings;
import java.time.Duration;

/** Settings of the OpAMP endpoint, as the program has them when nothing is set. */
public final class TestSettings {
    private TestSettings() {}

    public static OpampSettings of(String replica) {
        return of(replica, limits(20), false);
    }

    /** For agents that all come from one address. */
    public static OpampSettings forCrowd(String replica, int connectRatePerIp) {
        return of(replica, limits(connectRatePerIp), false);
    }

    /**
     * @param rebind whether an agent may take another token when its own has ended
     */
    public static OpampSettings rebinding(String replica, boolean rebind) {
        return of(replica, limits(20), rebind);
    }

    private static OpampSettings.Limits limits(int connectRatePerIp) {
        return new OpampSettings.Limits(10_000, 200, connectRatePerIp, 0, 4 << 20, 1 << 20);
    }

    private static OpampSettings of(String replica, OpampSettings.Limits limits, boolean rebind) {
        return new OpampSettings(
                replica,
                limits,
                Duration.ofSeconds(90),
                Duration.ofSeconds(10),
                Duration.ofSeconds(90),
                100,
                false,
                rebind,
                false);
    }
}
