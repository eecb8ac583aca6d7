package dev.myriarch.app.serverconfig;

import dev.myriarch.lib.settings.ListenAddress;
import dev.myriarch.lib.settings.Section;
import dev.myriarch.lib.settings.SettingProblems;
import java.util.List;
import java.util.Optional;

/**
 * The settings of section {@code opamp} that determine where hosts reach the server.
 *
 * @param listenAddr empty: agents have no listener of their own
 * @param publicUrl without a final slash; empty: {@code server.publicUrl}
 * @param trustedProxies of the agents' listener, in CIDR form. They do not default to those of the
 *     main listener: an agent in one of those networks could claim any address and certificate.
 * @param onMainListener whether the main listener serves hosts
 */
public record AgentListenerConfig(
        Optional<ListenAddress> listenAddr,
        String publicUrl,
        List<String> trustedProxies,
        boolean onMainListener) {

    public AgentListenerConfig {
        trustedProxies = List.copyOf(trustedProxies);
    }

    static AgentListenerConfig decode(Section section) {
        return new AgentListenerConfig(
                section.optionalAddress("listenAddr"),
                section.text("publicUrl", "").replaceFirst("/+$", ""),
                section.texts("trustedProxies", List.of()),
                section.bool("onMainListener", true));
    }

    /** Whether a listener that serves hosts trusts a proxy. */
    boolean hasProxies(ServerConfig server) {
        return !trustedProxies.isEmpty() || (onMainListener && !server.trustedProxies().isEmpty());
    }

    void check(Config config, SettingProblems problems) {
        ServerConfig server = config.server();
        problems.addIf(
                collidesWith(server.listenAddr()),
                "opamp.listenAddr",
                "is the address of the main listener; choose another, or leave it empty to serve agents there");
        problems.addIf(
                config.telemetry().metrics()
                        && server.metricsListenAddr().filter(this::collidesWith).isPresent(),
                "opamp.listenAddr",
                "is the address of the metrics listener (server.metricsListenAddr); choose another");
        problems.addIf(
                listenAddr.isEmpty() && !onMainListener,
                "opamp.onMainListener",
                "must be true unless opamp.listenAddr is set: no listener would serve agents");
        problems.addIf(
                listenAddr.isEmpty() && !trustedProxies.isEmpty(),
                "opamp.trustedProxies",
                "needs opamp.listenAddr; the proxies of the main listener are server.trustedProxies");
        ConsistencyRules.checkNetworks("opamp.trustedProxies", trustedProxies, problems);
        ConsistencyRules.checkUrl("opamp.publicUrl", publicUrl, problems);
        problems.addIf(
                publicUrl.endsWith(config.opamp().path()),
                "opamp.publicUrl",
                "must not end with opamp.path, which the server appends");
        if (config.mode() == Mode.PRODUCTION) {
            problems.addIf(
                    ProductionRules.isPlain(publicUrl),
                    "opamp.publicUrl",
                    "must be https: credentials travel over it");
            problems.addIf(
                    listenAddr.isPresent() && !onMainListener && publicUrl.isEmpty(),
                    "opamp.publicUrl",
                    "must be the https URL of the agents' listener if opamp.onMainListener is false: hosts would be sent to server.publicUrl");
        }
    }

    /** A listener without a host takes its port on every address. */
    private boolean collidesWith(ListenAddress other) {
        return listenAddr
                .filter(own -> own.port() != 0 && own.port() == other.port())
                .filter(own ->
                        own.host().equals(other.host())
                                || own.host().isEmpty()
                                || other.host().isEmpty())
                .isPresent();
    }
}
