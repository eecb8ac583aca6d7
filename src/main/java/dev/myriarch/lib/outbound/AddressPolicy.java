package dev.myriarch.lib.outbound;

import dev.myriarch.lib.http.net.Cidr;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Which addresses the server may call: public addresses, and networks that the operator named. A
 * person who controls an address in Git, or a DNS name, must not reach internal hosts through the
 * server. Immutable.
 */
final class AddressPolicy {
    private static final List<Range> REFUSED =
            List.of(
                    range("127.0.0.0/8", "this machine"),
                    range("::1/128", "this machine"),
                    range("0.0.0.0/8", "this machine"),
                    range("::/128", "this machine"),
                    range("169.254.0.0/16", "link-local, used by cloud metadata services"),
                    range("fe80::/10", "link-local"),
                    // Looks public, and answers every virtual machine there with its credentials.
                    range("168.63.129.16/32", "the Azure VM host"),
                    range("10.0.0.0/8", "private"),
                    range("172.16.0.0/12", "private"),
                    range("192.168.0.0/16", "private"),
                    range("fc00::/7", "private"),
                    range("fec0::/10", "private"),
                    range("100.64.0.0/10", "carrier-grade NAT"),
                    range("192.0.0.0/24", "reserved"),
                    range("192.0.2.0/24", "reserved"),
                    range("198.18.0.0/15", "reserved"),
                    range("198.51.100.0/24", "reserved"),
                    range("203.0.113.0/24", "reserved"),
                    range("224.0.0.0/4", "multicast"),
                    range("ff00::/8", "multicast"),
                    range("240.0.0.0/4", "reserved"),
                    range("2001::/32", "a tunnel to an embedded address"),
                    range("2002::/16", "a tunnel to an embedded address"),
                    range("2001:db8::/32", "reserved"));

    /** All public IPv6 addresses are in it. */
    private static final Cidr GLOBAL_IPV6 = Cidr.parse("2000::/3");

    /** IPv4 addresses as networks without IPv4 see them (RFC 6052). */
    private static final Cidr NAT64 = Cidr.parse("64:ff9b::/96");

    private final List<Cidr> allowed;
    private final boolean anywhere;

    AddressPolicy(List<Cidr> allowed) {
        this(allowed, false);
    }

    private AddressPolicy(List<Cidr> allowed, boolean anywhere) {
        this.allowed = List.copyOf(allowed);
        this.anywhere = anywhere;
    }

    /** For programs that are told on their own host what to call. */
    static AddressPolicy anywhere() {
        return new AddressPolicy(List.of(), true);
    }

    private record Range(Cidr network, String kind) {}

    private static Range range(String network, String kind) {
        return new Range(Cidr.parse(network), kind);
    }

    /** Whether the operator named a network with the address. */
    boolean isNamed(InetAddress address) {
        return allowed.stream().anyMatch(network -> network.contains(address));
    }

    /** What kind of address it is, when it must not be called. */
    Optional<String> refusal(InetAddress address) {
        if (anywhere || isNamed(address)) {
            return Optional.empty();
        }
        if (NAT64.contains(address)) {
            byte[] bytes = address.getAddress();
            return refusal(ipv4(Arrays.copyOfRange(bytes, 12, 16)));
        }
        Optional<String> known =
                REFUSED.stream()
                        .filter(range -> range.network().contains(address))
                        .map(Range::kind)
                        .findFirst();
        boolean strange = address.getAddress().length == 16 && !GLOBAL_IPV6.contains(address);
        return known.or(() -> strange ? Optional.of("not public") : Optional.empty());
    }

    private static InetAddress ipv4(byte[] bytes) {
        return InetAddress.ofLiteral(
                "%d.%d.%d.%d"
                        .formatted(
                                bytes[0] & 0xFF,
                                bytes[1] & 0xFF,
                                bytes[2] & 0xFF,
                                bytes[3] & 0xFF));
    }
}
