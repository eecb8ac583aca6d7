package dev.myriarch.app.setup;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.lib.outbound.OutboundException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Collectors;

/** Finds the networks that the server must be allowed to call to reach a host. */
final class BlockedNetworks {
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(10);

    private BlockedNetworks() {}

    /** The host's addresses as a list of networks if the policy blocks them, else empty. */
    static String of(String host, Outbound outbound) {
        try {
            outbound.address(host, LOOKUP_TIMEOUT);
            return "";
        } catch (OutboundException e) {
            // The request reports other failures, unless a proxy resolves the name.
            return e.kind() == OutboundException.Kind.REFUSED ? networks(host) : "";
        }
    }

    private static String networks(String host) {
        try {
            return Arrays.stream(InetAddress.getAllByName(host))
                    .map(address ->
                            address.getHostAddress()
                                    + "/"
                                    + address.getAddress().length * Byte.SIZE)
                    .collect(Collectors.joining(","));
        } catch (UnknownHostException e) {
            throw new StartupException("unknown host " + host, e);
        }
    }
}
