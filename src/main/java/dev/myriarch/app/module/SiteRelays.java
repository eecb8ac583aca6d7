package dev.myriarch.app.module;

import dev.myriarch.app.serverconfig.ArtifactsConfig;
import dev.myriarch.distribution.artifact.Relays;
import dev.myriarch.distribution.artifact.pg.RelayStorePg;
import java.util.Set;

/** The relays that the settings allow, for offers and for rollouts. */
public final class SiteRelays {
    private SiteRelays() {}

    static Relays.Rule rule(ArtifactsConfig.Relays settings) {
        return new Relays.Rule(settings.auto(), Set.copyOf(settings.except()));
    }

    public static Relays of(ArtifactsConfig.Relays settings, Core core) {
        return new Relays(new RelayStorePg(core.database()), rule(settings));
    }
}
