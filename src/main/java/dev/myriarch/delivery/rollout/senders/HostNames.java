package dev.myriarch.delivery.rollout.senders;

import java.net.InetAddress;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names and IP addresses of one host. Nothing is resolved: the server's DNS may differ from the
 * agents'.
 *
 * @param all in the form of {@link #canonical}
 */
public record HostNames(Set<String> all) {
    /** Of one host; an agent can report any number. */
    private static final int MAX_NAMES = 64;

    private static final Pattern IPV4 = Pattern.compile("[\\d.]++");

    public HostNames {
        all = Set.copyOf(all);
    }

    /**
     * @param address from which the agent connects; loopback if it runs on the server's host
     * @param aliases that the agent reports, among which every host has a loopback address
     */
    public static HostNames of(String hostName, String address, Collection<String> aliases) {
        return new HostNames(
                Stream.concat(
                                Stream.of(hostName, address).map(HostNames::canonical),
                                aliases.stream()
                                        .map(HostNames::canonical)
                                        .filter(name -> !name.equals(Destination.LOOPBACK)))
                        .filter(name -> !name.isEmpty())
                        .limit(MAX_NAMES)
                        .collect(Collectors.toSet()));
    }

    /** Lower case, without brackets or a final dot; every loopback address is {@code localhost}. */
    static String canonical(String text) {
        String name = text.strip().toLowerCase(Locale.ROOT);
        if (name.endsWith(".")) {
            name = name.substring(0, name.length() - 1);
        }
        if (!isAddress(name)) {
            return name;
        }
        try {
            InetAddress address = InetAddress.ofLiteral(name);
            return address.isLoopbackAddress() || address.isAnyLocalAddress()
                    ? Destination.LOOPBACK
                    : address.getHostAddress();
        } catch (IllegalArgumentException _) {
            return name;
        }
    }

    /** A short name equals an FQDN that starts with it; two FQDNs must be equal. */
    boolean includes(String host) {
        return all.stream()
                .anyMatch(name ->
                        name.equals(host) || isShortFor(name, host) || isShortFor(host, name));
    }

    /** Not by IP address, which hosts behind NAT share. */
    boolean isSameHost(HostNames other) {
        return other.all.stream().anyMatch(name -> !isAddress(name) && includes(name));
    }

    private static boolean isShortFor(String name, String full) {
        return !name.contains(".") && !isAddress(full) && full.startsWith(name + ".");
    }

    private static boolean isAddress(String name) {
        return name.contains(":") || IPV4.matcher(name).matches();
    }
}
