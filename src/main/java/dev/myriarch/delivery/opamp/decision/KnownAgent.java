package dev.myriarch.delivery.opamp.decision;

import dev.myriarch.delivery.opamp.wire.CapabilityBits;
import dev.myriarch.delivery.opamp.wire.HealthFingerprint;
import dev.myriarch.distribution.artifact.UpdaterOffer;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.agent.ReportedFields;
import dev.myriarch.fleet.agent.Upkeep;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.time.Instant;
import java.util.Optional;

/**
 * What a session knows of the stored agent, so that a heartbeat asks the database nothing.
 *
 * @param stored false until a description created the row
 * @param capabilities as stored
 * @param remoteConfig status as stored
 * @param upkeep what operators asked, as stored
 */
public record KnownAgent(
        boolean stored,
        AgentKind kind,
        long capabilities,
        DescriptionSummary description,
        Wanted wanted,
        Optional<Reported.RemoteConfig> remoteConfig,
        Contents contents,
        Upkeep upkeep) {

    /**
     * What the server wants of the agent.
     *
     * @param failuresFrom only failures that were reported after this time count
     * @param packages what an updater is offered
     * @param isRestored {@code desired} comes from a restored backup
     */
    public record Wanted(
            Optional<String> fleet,
            Optional<ConfigHash> desired,
            Optional<ConfigHash> failed,
            Optional<Instant> failuresFrom,
            Optional<UpdaterOffer> packages,
            boolean isRestored) {
        static final Wanted NOTHING =
                new Wanted(Optional.empty(), Optional.empty(), Optional.empty());

        Wanted(Optional<String> fleet, Optional<ConfigHash> desired, Optional<ConfigHash> failed) {
            this(fleet, desired, failed, Optional.empty(), Optional.empty(), false);
        }

        Wanted withFailed(Optional<ConfigHash> hash) {
            return new Wanted(fleet, desired, hash, failuresFrom, packages, isRestored);
        }

        /** An operator asked for another try, and the agent was not offered it yet. */
        public boolean awaitsOffer(Instant now) {
            return failuresFrom.filter(now::isBefore).isPresent();
        }

        public Wanted withOffer(Instant now) {
            return new Wanted(fleet, desired, failed, Optional.of(now), packages, isRestored);
        }

        public boolean isFailed(ConfigHash hash) {
            return failed.filter(hash::equals).isPresent();
        }
    }

    /**
     * Hashes of what is stored.
     *
     * @param healthy what events say of the health: neither a start nor a stop makes an agent ill
     * @param healthPrint hash of the health tree; empty when this session stored none yet
     * @param components what the agent calls its component set
     * @param compared the last comparison of an effective configuration with an offer
     * @param fields as stored
     */
    public record Contents(
            Optional<Boolean> healthy,
            Optional<String> healthPrint,
            Optional<ConfigHash> effectiveConfig,
            Optional<ConfigHash> components,
            Optional<Compared> compared,
            ReportedFields fields) {
        static final Contents NOTHING =
                new Contents(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        ReportedFields.NONE);

        Contents withHealth(boolean isHealthy, String print) {
            return new Contents(
                    Optional.of(isHealthy),
                    Optional.of(print),
                    effectiveConfig,
                    components,
                    compared,
                    fields);
        }

        Contents withEffectiveConfig(Optional<ConfigHash> hash) {
            return new Contents(healthy, healthPrint, hash, components, compared, fields);
        }

        Contents withComponents(ConfigHash set) {
            return new Contents(
                    healthy, healthPrint, effectiveConfig, Optional.of(set), compared, fields);
        }

        public Contents withCompared(Compared pair) {
            return new Contents(
                    healthy, healthPrint, effectiveConfig, components, Optional.of(pair), fields);
        }

        Contents withFields(ReportedFields newFields) {
            return new Contents(
                    healthy, healthPrint, effectiveConfig, components, compared, newFields);
        }
    }

    /** An offer and a report whose comparison is stored. */
    public record Compared(ConfigHash offer, ConfigHash report, ConfigProof.Result result) {}

    /** The report that has to be compared with the offer that the agent says it runs. */
    public Optional<ConfigHash> uncompared() {
        Optional<ConfigHash> applied =
                remoteConfig
                        .filter(s -> s.status() == RemoteConfigStatus.APPLIED)
                        .flatMap(Reported.RemoteConfig::hash);
        if (kind != AgentKind.COLLECTOR
                || applied.isEmpty()
                || !applied.equals(wanted.desired())
                || contents.effectiveConfig().isEmpty()) {
            return Optional.empty();
        }
        ConfigHash report = contents.effectiveConfig().get();
        return contents.compared()
                        .filter(pair ->
                                pair.offer().equals(applied.get()) && pair.report().equals(report))
                        .isPresent()
                ? Optional.empty()
                : Optional.of(report);
    }

    /** The desired configuration, while the collector says that it is applying it. */
    public Optional<ConfigHash> applying() {
        return remoteConfig
                .filter(status ->
                        kind == AgentKind.COLLECTOR
                                && status.status() == RemoteConfigStatus.APPLYING)
                .filter(status -> status.hash().equals(wanted.desired()))
                .flatMap(Reported.RemoteConfig::hash);
    }

    /** Whether the agent keeps its configuration, which can be newer than a restored backup's. */
    public boolean keepsConfig() {
        return wanted.isRestored()
                && remoteConfig.filter(status -> status.differsFrom(wanted.desired())).isPresent();
    }

    static KnownAgent unknown() {
        return new KnownAgent(
                false,
                AgentKind.UNKNOWN,
                0,
                DescriptionSummary.NONE,
                Wanted.NOTHING,
                Optional.empty(),
                Contents.NOTHING,
                Upkeep.NONE);
    }

    static KnownAgent of(Agent agent) {
        return new KnownAgent(
                true,
                agent.kind(),
                agent.description().capabilities(),
                DescriptionSummary.of(
                        agent.description().identifying(), agent.description().nonIdentifying()),
                new Wanted(
                        agent.assignment().fleet(),
                        agent.assignment().desired(),
                        agent.assignment().failed(),
                        agent.assignment().offer().failuresFrom(),
                        Optional.empty(),
                        agent.assignment().offer().isRestored()),
                agent.reported().remoteConfig(),
                new Contents(
                        AnnouncedHealth.stored(agent.reported()),
                        agent.reported().health().map(HealthFingerprint::of),
                        agent.reported().effectiveConfig(),
                        agent.reported().components().map(Reported.Components::reported),
                        agent.reported()
                                .proof()
                                .filter(proof -> !proof.isOutdated())
                                .map(proof ->
                                        new Compared(
                                                proof.offer(), proof.report(), proof.result())),
                        agent.reported().fields()),
                agent.upkeep());
    }

    KnownAgent withDescription(
            AgentKind newKind, DescriptionSummary summary, long newCapabilities) {
        Contents kept =
                newKind == AgentKind.BRIDGE
                        ? contents.withEffectiveConfig(Optional.empty())
                        : contents;
        Wanted stillWanted =
                newKind == AgentKind.SDK || newKind == AgentKind.READ_ONLY_COLLECTOR
                        ? Wanted.NOTHING
                        : wanted;
        return new KnownAgent(
                true, newKind, newCapabilities, summary, stillWanted, remoteConfig, kept, upkeep);
    }

    KnownAgent withCapabilities(long newCapabilities) {
        return new KnownAgent(
                stored, kind, newCapabilities, description, wanted, remoteConfig, contents, upkeep);
    }

    public KnownAgent withWanted(Wanted now) {
        return new KnownAgent(
                stored, kind, capabilities, description, now, remoteConfig, contents, upkeep);
    }

    public KnownAgent withFailed(ConfigHash hash) {
        return withWanted(wanted.withFailed(Optional.of(hash)));
    }

    public KnownAgent withPackages(Optional<UpdaterOffer> offer) {
        return withWanted(
                new Wanted(
                        wanted.fleet(),
                        wanted.desired(),
                        wanted.failed(),
                        wanted.failuresFrom(),
                        offer,
                        wanted.isRestored()));
    }

    KnownAgent withRemoteConfig(Reported.RemoteConfig status) {
        return new KnownAgent(
                stored,
                kind,
                capabilities,
                description,
                wanted,
                Optional.of(status),
                contents,
                upkeep);
    }

    public KnownAgent withContents(Contents newContents) {
        return new KnownAgent(
                stored, kind, capabilities, description, wanted, remoteConfig, newContents, upkeep);
    }

    public KnownAgent withoutRestart() {
        return with(
                new Upkeep(
                        Optional.empty(),
                        upkeep.resyncRequested(),
                        upkeep.conflict(),
                        upkeep.temporaryChange()));
    }

    public KnownAgent withoutResync() {
        return with(
                new Upkeep(
                        upkeep.restartRequested(),
                        Optional.empty(),
                        upkeep.conflict(),
                        upkeep.temporaryChange()));
    }

    private KnownAgent with(Upkeep newUpkeep) {
        return new KnownAgent(
                stored, kind, capabilities, description, wanted, remoteConfig, contents, newUpkeep);
    }

    boolean acceptsRemoteConfig() {
        return kind != AgentKind.SDK
                && CapabilityBits.has(capabilities, CapabilityBits.ACCEPTS_REMOTE_CONFIG);
    }
}
