package dev.myriarch.sim;

import dev.myriarch.sim.agent.Behavior;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a fleet is made of. {@link Population} makes hosts of it.
 *
 * @param seed the same seed gives the same host names and instance UIDs
 * @param components file with the component types of the collectors; empty for those of the contrib
 *     distribution
 * @param connectRate connections per second
 */
public record Profile(
        long seed, Optional<Path> components, double connectRate, List<Group> groups) {
    static final int MOST_CONNECT_RATE = 100_000;

    public Profile {
        groups = List.copyOf(groups);
    }

    Profile withSeed(long other) {
        return new Profile(other, components, connectRate, groups);
    }

    /**
     * Hosts that are alike.
     *
     * @param share how many of all hosts they are
     * @param updater whether each host has an updater too
     * @param version of the collector
     */
    public record Group(
            String name,
            Share share,
            Platform platform,
            String version,
            boolean updater,
            Names names,
            Map<String, String> attributes,
            Behavior behavior) {}

    /**
     * @param weight beside the weights of the other groups
     * @param count exactly so many hosts instead; 0 to share by weight
     */
    record Share(int weight, int count) {}

    /** Operating system and processor, as {@code os.type} and {@code host.arch} have them. */
    record Platform(String os, String arch) {}

    /**
     * What hosts and sites are called; {@link NamePattern} says what patterns may hold.
     *
     * @param fixedSiteIds take turns, instead of the pattern
     * @param hostsPerSite that share a site of the pattern
     */
    record Names(String host, String site, List<String> fixedSiteIds, int hostsPerSite) {}
}
