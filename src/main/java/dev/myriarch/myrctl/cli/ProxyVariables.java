package dev.myriarch.myrctl.cli;

import dev.myriarch.lib.outbound.NoProxy;
import dev.myriarch.lib.outbound.Outbound;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Optional;

/** {@code HTTPS_PROXY} and {@code NO_PROXY}, in upper or else lower case. */
public final class ProxyVariables {
    private ProxyVariables() {}

    /**
     * Makes connections through the proxy of the environment, if it has one.
     *
     * @throws CommandException when the proxy's address is malformed
     */
    public static Outbound outbound(CliContext cli, Optional<Path> caFile) {
        return Outbound.ofHost(caFile, proxy(cli), noProxy(cli));
    }

    /**
     * The proxy for a myriarch server. One without TLS gets none, which could read the token.
     * Java's own proxy properties take precedence.
     *
     * @throws CommandException when the proxy's address is malformed
     */
    public static Optional<URI> forServer(CliContext cli, URI server) {
        boolean applies =
                "https".equals(server.getScheme())
                        && System.getProperty("https.proxyHost") == null
                        && !noProxy(cli)
                                .matches(
                                        server.getHost(),
                                        server.getPort() < 0 ? 443 : server.getPort());
        return applies ? proxy(cli) : Optional.empty();
    }

    private static Optional<URI> proxy(CliContext cli) {
        return cli.variable("HTTPS_PROXY")
                .or(() -> cli.variable("https_proxy"))
                .map(ProxyVariables::parse);
    }

    private static NoProxy noProxy(CliContext cli) {
        return NoProxy.parse(
                cli.variable("NO_PROXY").or(() -> cli.variable("no_proxy")).orElse(""));
    }

    /** The value is not quoted in the error, because it can hold a password. */
    private static URI parse(String text) {
        try {
            URI url = new URI((text.contains("://") ? "" : "http://") + text.strip());
            // The client uses no TLS to the proxy, so https:// would not protect credentials.
            String schemes = url.getRawUserInfo() == null ? "https?" : "http";
            if (url.getHost() != null && String.valueOf(url.getScheme()).matches(schemes)) {
                return url;
            }
        } catch (URISyntaxException e) {
            // Reported below, like a URL without a host.
        }
        throw CommandException.trouble(
                "HTTPS_PROXY must have the form [http://][USER:PASSWORD@]HOST[:PORT], with special"
                        + " characters of the password percent-encoded; to connect directly,"
                        + " unset it");
    }
}
