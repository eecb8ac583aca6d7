package dev.myriarch.distribution.artifact;

import java.util.List;
import java.util.Set;

/** The relays among the agents. Thread-safe. */
public interface RelayStore {
    /** All of them, in an order that stays. */
    List<Relay> all();

    /** {@code site.id} of the collectors of a fleet. */
    Set<String> sites(String fleet);
}
