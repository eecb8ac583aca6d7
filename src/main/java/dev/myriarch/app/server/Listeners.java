package dev.myriarch.app.server;

import dev.myriarch.app.module.Lifecycle;
import dev.myriarch.app.observe.TextLogFormatter;
import dev.myriarch.app.serverconfig.Config;
import dev.myriarch.app.settings.SettingsResolver;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.http.net.PeerMemory;
import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.server.ThreadHttpServer;
import dev.myriarch.lib.http.server.TlsIdentity;
import dev.myriarch.lib.http.tls.TlsFileException;
import dev.myriarch.lib.settings.ListenAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The bound listeners of a replica. A bind error names the setting that chose the address.
 *
 * @param agents serves hosts only; empty without {@code opamp.listenAddr}
 * @param metrics empty when the metrics are off, or on the main listener
 * @param tls of the listeners that serve hosts; empty when they are plain
 * @param mainTls of the main listener, with the same files
 */
public record Listeners(
        ThreadHttpServer main,
        Optional<ThreadHttpServer> agents,
        Optional<ThreadHttpServer> metrics,
        Optional<TlsIdentity> tls,
        Optional<TlsIdentity> mainTls) {

    /**
     * Binds all of them, without starting them.
     *
     * @param address of the main listener
     * @param setting or option that gives this address
     */
    public static Listeners bind(
            InetSocketAddress address,
            String setting,
            Config config,
            Lifecycle lifecycle,
            InstantSource clock) {
        SettingsResolver resolver = new SettingsResolver(config);
        Binder binder = new Binder(resolver.memory(), lifecycle);
        Optional<TlsIdentity> tls = identity(resolver, clock);
        // Only hosts have client certificates, and a browser would prompt its user for one.
        Optional<TlsIdentity> mainTls =
                config.opamp().listener().onMainListener()
                        ? tls
                        : tls.map(TlsIdentity::withoutClientCertificates);
        ThreadHttpServer main = binder.bind(address, setting, resolver.limits(), mainTls);
        Optional<ThreadHttpServer> agents =
                config.opamp()
                        .listener()
                        .listenAddr()
                        .map(own ->
                                binder.bind(own, "opamp.listenAddr", resolver.agentLimits(), tls));
        if (config.opamp().listener().onMainListener()) {
            agents.ifPresent(main::shareUpgradeSlotsWith);
        }
        Optional<ThreadHttpServer> metrics =
                config.server()
                        .metricsListenAddr()
                        .filter(_ -> config.telemetry().metrics())
                        .map(own ->
                                binder.bind(
                                        own,
                                        "server.metricsListenAddr",
                                        resolver.limits(),
                                        Optional.empty()));
        return new Listeners(main, agents, metrics, tls, mainTls);
    }

    /** The certificate and key of the settings, where they name one. */
    private static Optional<TlsIdentity> identity(SettingsResolver resolver, InstantSource clock) {
        try {
            return resolver.tls().map(settings -> TlsIdentity.load(settings, clock));
        } catch (TlsFileException e) {
            throw StartupException.invalidTls(e);
        }
    }

    /** See {@link ThreadHttpServer#refuseUntilStarted}. */
    void refuseUntilStarted() {
        main.refuseUntilStarted();
        agents.ifPresent(ThreadHttpServer::refuseUntilStarted);
    }

    void start() {
        try {
            main.start();
            agents.ifPresent(ThreadHttpServer::start);
        } catch (UncheckedIOException e) {
            throw new StartupException(e.getMessage() + ": stop what is using it", e);
        }
        metrics.ifPresent(ThreadHttpServer::start);
    }

    /** Stops the listeners for users and agents at the same time, so both get the whole limit. */
    void stop(Duration limit) throws InterruptedException {
        Optional<Thread> other =
                agents.map(listener ->
                        Thread.ofPlatform().name("http-stop").start(() -> listener.stop(limit)));
        main.stop(limit);
        if (other.isPresent()) {
            other.get().join();
        }
    }

    /** A listener reloads its files only at a handshake, so the later date is the current one. */
    Optional<Instant> certificateExpiry() {
        return Stream.concat(tls.stream(), mainTls.stream())
                .map(TlsIdentity::expiresAt)
                .max(Comparator.naturalOrder());
    }

    /** Empty when the server does not terminate TLS. */
    List<X509Certificate> certificateChain() {
        return tls.map(TlsIdentity::chain).orElse(List.of());
    }

    static InetSocketAddress resolve(ListenAddress address, String setting) {
        InetSocketAddress socket =
                address.host().isEmpty()
                        ? new InetSocketAddress(address.port())
                        : new InetSocketAddress(address.host(), address.port());
        if (socket.isUnresolved()) {
            throw new StartupException(
                    "%s: the host name %s is unknown".formatted(setting, address.host()));
        }
        return socket;
    }

    private record Binder(PeerMemory memory, Lifecycle lifecycle) {
        ThreadHttpServer bind(
                ListenAddress address,
                String setting,
                HttpLimits limits,
                Optional<TlsIdentity> tls) {
            return bind(resolve(address, setting), setting, limits, tls);
        }

        ThreadHttpServer bind(
                InetSocketAddress address,
                String setting,
                HttpLimits limits,
                Optional<TlsIdentity> tls) {
            try {
                ThreadHttpServer listener = ThreadHttpServer.create(address, limits, tls, memory);
                lifecycle.add("listener of " + setting, () -> listener.stop(0));
                return listener;
            } catch (IOException e) {
                Throwable reason = e.getCause() == null ? e : e.getCause();
                throw new StartupException(
                        "cannot listen on %s:%d (%s): set %s to another address, or %s"
                                .formatted(
                                        address.getHostString(),
                                        address.getPort(),
                                        TextLogFormatter.oneLine(
                                                String.valueOf(reason.getMessage())),
                                        setting,
                                        String.valueOf(reason.getMessage())
                                                        .contains("Permission denied")
                                                ? "give the server CAP_NET_BIND_SERVICE, as the packaged systemd unit does"
                                                : "stop what is using it"),
                        e);
            }
        }
    }

    /** Where a bound listener is, with the port that the system chose for 0. */
    public static String text(ThreadHttpServer listener) {
        InetSocketAddress bound = listener.getAddress();
        return new ListenAddress(bound.getAddress().getHostAddress(), bound.getPort()).toString();
    }
}
