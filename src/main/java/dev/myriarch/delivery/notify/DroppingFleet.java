package dev.myriarch.delivery.notify;

import dev.myriarch.fleet.dataflow.Queued;
import java.util.Optional;

/**
 * How many collectors of a fleet drop data.
 *
 * @param dropping those that are listed as dropping data, unless an outage may explain it
 * @param unrecovered also those that meanwhile restart, are unhealthy or have just gone offline
 * @param cause the most common one; empty when none drops data
 * @param error what one collector with that cause logged for the component
 * @param queued present if none of them has lost anything
 */
public record DroppingFleet(
        String name,
        long dropping,
        long unrecovered,
        long total,
        String cause,
        Optional<String> error,
        Optional<Queued> queued) {
    /** At least half of the fleet drops data. */
    public boolean isWidespread() {
        return dropping * 2 >= total;
    }

    /** Well below {@link #isWidespread}, so that a fleet near that share does not notify again. */
    public boolean hasMostlyRecovered() {
        return unrecovered * 4 < total;
    }
}
