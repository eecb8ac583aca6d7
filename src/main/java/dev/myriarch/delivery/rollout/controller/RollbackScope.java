package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.RollbackNotes;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.fleet.assignment.RenderedConfigStore.RenderedConfig;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Which hosts the rollback of a configuration rollout covers, and what each returns to.
 *
 * @param configs the renderings of the last good revision among them, which may not be stored yet
 * @param keepsRevision whether a host still has the rollout's {@link PlanNotes#keptRevision}
 *     afterwards
 */
public record RollbackScope(
        List<Host> hosts, Map<ConfigHash, RenderedConfig> configs, boolean keepsRevision) {
    public static final RollbackScope NONE = new RollbackScope(List.of(), Map.of(), false);

    /** What the rollback does to a host's masking. */
    public enum Masking {
        KEPT,
        /** The host has not succeeded with the change, so it goes back in any case. */
        LOST,
        /** The host has succeeded, so it goes back only with a person's consent. */
        NEEDS_CONSENT
    }

    /**
     * @param target with the configuration that the host returns to; read without its progress
     * @param offered what the host is offered now
     * @param isAdded the rollout does not have the target yet
     * @param avoidsHold the host's previous configuration has a held change
     */
    public record Host(
            RolloutTarget target,
            String offered,
            boolean isAdded,
            boolean avoidsHold,
            Masking masking) {}

    public RollbackNotes.Hosts with(Masking masking) {
        return named(host -> host.masking() == masking);
    }

    /** Empty if no host's previous configuration has a held change. */
    public Optional<String> holdText() {
        return Optional.of(named(Host::avoidsHold))
                .filter(each -> !each.isEmpty())
                .map(RollbackScope::holdText);
    }

    static String holdText(RollbackNotes.Hosts hosts) {
        return "the previous configuration of %s has a held change, so the last good revision is the rollback target"
                .formatted(hosts.text());
    }

    private RollbackNotes.Hosts named(Predicate<Host> test) {
        return RollbackNotes.Hosts.of(
                hosts.stream().filter(test).map(each -> each.target().hostName()).toList());
    }
}
