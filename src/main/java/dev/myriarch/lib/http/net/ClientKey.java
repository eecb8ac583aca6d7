package dev.myriarch.lib.http.net;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.HexFormat;

/** The key under which rate and connection limits count a client. */
public final class ClientKey {
    private ClientKey() {}

    /**
     * The IPv4 address (also for an IPv4-mapped one), or the /64 network of an IPv6 address,
     * because one host can use all of it.
     */
    public static String of(InetAddress address) {
        byte[] bytes = address.getAddress();
        return address instanceof Inet6Address
                ? HexFormat.of().formatHex(bytes, 0, 8) + "/64"
                : address.getHostAddress();
    }
}
