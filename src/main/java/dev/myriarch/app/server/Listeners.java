package dev.myriarch.app.server;

import dev.myriarch.app.module.Lifecycle;
import dev.myriarch.app.observe.TextLogFormatter;
import dev.myriarch.app.serverconfig.Config;
import dev.myriarch.app.settings.SettingsResolver;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.http.server.ThreadHttpServer;
import dev.myriarch.lib.http.server.TlsIdentity;
import dev.myriarch.lib.http.tls.TlsFileException;
import dev.myriarch.lib.settings.ListenAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.Optional;

/** Binds listeners, with messages for whoever chose the address. */
public final class Listeners {
    private Listeners() {}

    /** The certificate and key of the settings, where they name one. */
    public static Optional<TlsIdentity> identity(SettingsResolver resolver, InstantSource clock) {
        try {
            return resolver.tls().map(settings -> TlsIdentity.load(settings, clock));
        } catch (TlsFileException e) {
            throw StartupException.invalidTls(e);
        }
    }

    /**
     * @param setting or option that gives the address, for the message
     */
    public static ThreadHttpServer bind(
            InetSocketAddress address,
            SettingsResolver resolver,
            Optional<TlsIdentity> tls,
            String setting) {
        try {
            return ThreadHttpServer.create(address, resolver.limits(), tls, resolver.memory());
        } catch (IOException e) {
            Throwable reason = e.getCause() == null ? e : e.getCause();
            throw new StartupException(
                    "cannot listen on %s:%d (%s): set %s to another address, or stop what is using it"
                            .formatted(
                                    address.getHostString(),
                                    address.getPort(),
                                    TextLogFormatter.oneLine(String.valueOf(reason.getMessage())),
                                    setting),
                    e);
        }
    }

    static ThreadHttpServer bind(
            ListenAddress address,
            SettingsResolver resolver,
            Optional<TlsIdentity> tls,
            String setting) {
        InetSocketAddress socket =
                address.host().isEmpty()
                        ? new InetSocketAddress(address.port())
                        : new InetSocketAddress(address.host(), address.port());
        if (socket.isUnresolved()) {
            throw new StartupException(
                    "%s: the host name %s is unknown".formatted(setting, address.host()));
        }
        return bind(socket, resolver, tls, setting);
    }

    /** Empty when the metrics are off, or on the main listener. */
    public static Optional<ThreadHttpServer> bindMetrics(
            Config config, SettingsResolver resolver, Lifecycle lifecycle) {
        return config.server()
                .metricsListenAddr()
                .filter(_ -> config.telemetry().metrics())
                .map(address -> {
                    ThreadHttpServer listener =
                            bind(address, resolver, Optional.empty(), "server.metricsListenAddr");
                    lifecycle.add("metrics listener", () -> listener.stop(0));
                    return listener;
                });
    }

    /** Where a bound listener is, with the port that the system chose for 0. */
    public static String text(ThreadHttpServer listener) {
        InetSocketAddress bound = listener.getAddress();
        return new ListenAddress(bound.getAddress().getHostAddress(), bound.getPort()).toString();
    }
}
