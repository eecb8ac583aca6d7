package dev.myriarch.delivery.rollout.senders;

import java.util.Set;

/**
 * A changed agent as its senders address it.
 *
 * @param ports on which its receivers listen, before or after the change
 */
public record Gateway(HostNames host, Set<Integer> ports) {
    public Gateway {
        ports = Set.copyOf(ports);
    }

    /** Whether an exporter on the host {@code sender} reaches this agent at that destination. */
    public boolean receives(Destination destination, HostNames sender) {
        return ports.contains(destination.port())
                && (destination.isLoopback()
                        ? host.isSameHost(sender)
                        : host.includes(destination.host()));
    }
}
