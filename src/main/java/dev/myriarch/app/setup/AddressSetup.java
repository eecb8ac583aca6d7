package dev.myriarch.app.setup;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.settings.ListenAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Asks for the server's URL, and tests that the server can listen on its ports. */
final class AddressSetup {
    private static final int HTTPS_PORT = 443;
    private static final int MAX_PORT = 65_535;
    private static final String METRICS_PORT = "9090";

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "The https URL at which browsers and hosts reach this server.")
    private @Nullable String url;

    @Option(
            names = "--listen",
            paramLabel = "[HOST]:PORT",
            description = "Address to listen on (default: the URL's port on all interfaces).")
    private @Nullable String listen;

    @Option(
            names = "--metrics-port",
            paramLabel = "PORT",
            description = "Port for metrics, on 127.0.0.1 (default: 9090).")
    private @Nullable String metricsPort;

    record Addresses(URI url, ListenAddress main, ListenAddress metrics) {
        /** An IPv6 address has no brackets. */
        String host() {
            return url.getHost().replaceAll("[\\[\\]]", "");
        }
    }

    boolean isGiven() {
        return url != null;
    }

    Addresses run(SetupDialog dialog) {
        URI parsed =
                parse(
                        dialog.required(
                                "URL of this server",
                                url,
                                "",
                                "pass --url, such as https://myriarch.example.com"));
        ListenAddress main =
                listen == null
                        ? new ListenAddress(
                                "", parsed.getPort() < 0 ? HTTPS_PORT : parsed.getPort())
                        : address(dialog.text("Address to listen on", listen, ""), "--listen");
        String port =
                dialog.isRetry()
                        ? dialog.text("Port for metrics", metricsPort, METRICS_PORT)
                        : Objects.requireNonNullElse(metricsPort, METRICS_PORT);
        Addresses addresses =
                new Addresses(parsed, main, address("127.0.0.1:" + port, "--metrics-port"));
        if (main.port() == addresses.metrics().port()) {
            throw new StartupException("metrics need a port of their own: change --metrics-port");
        }
        // Only a user of --listen is asked for that address.
        requireFree(main, dialog.isInteractive() && listen == null ? "--url" : "--url or --listen");
        requireFree(addresses.metrics(), "--metrics-port");
        dialog.passed("ports %d and %s are free".formatted(main.port(), port));
        try {
            InetAddress _ = InetAddress.getByName(addresses.host());
        } catch (UnknownHostException e) {
            dialog.warn(
                    addresses.host() + " does not resolve here: add it to DNS before you sign in");
        }
        return addresses;
    }

    /** Returns the URL as browsers send it in Origin: in lower case, and without port 443. */
    static URI parse(String text) {
        String expected = "write it as https://NAME or https://NAME:PORT, without a user or path";
        try {
            URI uri =
                    new URI(
                            (text.contains("://") ? text : "https://" + text)
                                    .toLowerCase(Locale.ROOT));
            String host = uri.getHost();
            int port = uri.getPort();
            String origin = "https://" + host + (port < 0 ? "" : ":" + port);
            if (host == null
                    || host.endsWith(".")
                    || host.contains("%")
                    || port == 0
                    || port > MAX_PORT
                    || !List.of(origin, origin + "/").contains(uri.toString())) {
                throw new StartupException(expected);
            }
            return URI.create(port == HTTPS_PORT ? "https://" + host : origin);
        } catch (URISyntaxException e) {
            throw new StartupException(expected, e);
        }
    }

    private static ListenAddress address(String text, String option) {
        return ListenAddress.parse(text)
                .filter(address -> address.port() > 0)
                .orElseThrow(() ->
                        new StartupException(
                                "%s: %s is not [HOST]:PORT with a port from 1 to 65535"
                                        .formatted(option, text)));
    }

    private static void requireFree(ListenAddress address, String option) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(
                    address.host().isEmpty()
                            ? new InetSocketAddress(address.port())
                            : new InetSocketAddress(address.host(), address.port()));
        } catch (IOException e) {
            throw new StartupException(
                    "cannot listen on %s (%s): choose another port with %s; \"ss -ltnp\" lists those in use"
                            .formatted(address, e.getMessage(), option),
                    e);
        }
    }
}
