package dev.myriarch.delivery.opamp.session;

import dev.myriarch.delivery.opamp.decision.KnownAgent;
import dev.myriarch.delivery.opamp.decision.SessionState;
import dev.myriarch.delivery.opamp.spi.OpampPorts;
import dev.myriarch.delivery.opamp.wire.AgentMessage;
import dev.myriarch.delivery.opamp.wire.AgentMessage.EffectiveConfigReport;
import dev.myriarch.delivery.opamp.wire.AgentMessage.RemoteConfigReport;
import dev.myriarch.delivery.opamp.wire.ServerMessages;
import dev.myriarch.delivery.temporary.TemporaryChange;
import dev.myriarch.delivery.temporary.TemporaryChangeReports;
import dev.myriarch.delivery.temporary.TemporaryHash;
import dev.myriarch.fleet.assignment.RenderedConfigs;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Offers temporary configurations, and translates their status into that of their base, so that the
 * rest of the server sees the desired configuration only. It reads the change for every message,
 * because few agents have one and another replica may have heard the last. Thread-safe.
 */
record TemporaryOffering(TemporaryChangeReports changes, RenderedConfigs rendered) {
    static TemporaryOffering of(OpampPorts.Inventory inventory) {
        return new TemporaryOffering(inventory.temporaryChanges(), inventory.rendered());
    }

    /** Whether {@link #translate} has anything to do for an agent without a temporary change. */
    static boolean isTemporary(AgentMessage message) {
        return changeOf(message).isPresent() || hasTemporaryConfig(message);
    }

    private static boolean hasTemporaryConfig(AgentMessage message) {
        return message.report()
                .effectiveConfig()
                .filter(EffectiveConfigReport::isTemporary)
                .isPresent();
    }

    private static Optional<UUID> changeOf(AgentMessage message) {
        return message.report()
                .remoteConfig()
                .flatMap(RemoteConfigReport::hash)
                .flatMap(TemporaryHash::changeOf);
    }

    /** A temporary effective configuration stays if no change explains it, and so is drift. */
    AgentMessage translate(AgentSession session, AgentMessage sent, Instant now) {
        AgentMessage message = translateStatus(session, sent, now);
        return hasTemporaryConfig(message) && changes.expectsTemporaryConfig(session.id(), now)
                ? message.withoutEffectiveConfig()
                : message;
    }

    /** The hash of an unknown change stays, so the agent is offered its desired configuration. */
    private AgentMessage translateStatus(AgentSession session, AgentMessage message, Instant now) {
        if (message.report().remoteConfig().isEmpty()) {
            return message;
        }
        RemoteConfigReport report = message.report().remoteConfig().get();
        Optional<UUID> change = changeOf(message);
        session.state()
                .agent()
                .upkeep()
                .temporaryChange()
                .filter(current -> !change.equals(Optional.of(current)))
                .ifPresent(current -> changes.otherStatus(current, report.status(), now));
        // The base has not failed, and the agent is offered it next.
        RemoteConfigStatus status =
                report.status() == RemoteConfigStatus.FAILED
                        ? RemoteConfigStatus.APPLYING
                        : report.status();
        Optional<ConfigHash> base =
                change.flatMap(id ->
                        changes.status(session.id(), id, report.status(), report.error(), now));
        if (base.isEmpty()) {
            return message;
        }
        if (report.status() == RemoteConfigStatus.APPLIED) {
            allowRepeat(session, base.get(), report.hash().orElseThrow(), now);
        }
        return message.with(new RemoteConfigReport(base, status, ""));
    }

    /**
     * A supervisor's rollback overwrites a base that arrives during it, so that offer is repeated
     * without the usual pause.
     */
    private static void allowRepeat(
            AgentSession session, ConfigHash base, ConfigHash temporary, Instant now) {
        SessionState state = session.state();
        if (!state.offers().mayOffer(base, now)) {
            session.state(state.withOffers(state.offers().withOffer(temporary, now, false)));
        }
    }

    /**
     * Adds what the agent's temporary change needs. The caller holds the session's lock.
     *
     * @return whether that replaces the ordinary offer
     */
    boolean offer(AgentSession session, Instant now, ServerToAgent.Builder answer) {
        KnownAgent agent = session.state().agent();
        Optional<TemporaryChange> found =
                agent.upkeep().temporaryChange().flatMap(changes.store()::find);
        if (found.isEmpty() || agent.keepsConfig()) {
            return false;
        }
        TemporaryChange change = found.get();
        TemporaryChange.Offer offer =
                change.offer(
                        agent.wanted().desired().filter(hash -> !agent.wanted().isFailed(hash)),
                        now);
        switch (offer) {
            case TEMPORARY ->
                    send(
                            session,
                            TemporaryHash.of(change.id()),
                            () -> changes.store().config(change.id()),
                            now,
                            answer);
            case BASE ->
                    send(session, change.base(), () -> rendered.find(change.base()), now, answer);
            case NOTHING, ORDINARY -> {}
        }
        return offer != TemporaryChange.Offer.ORDINARY;
    }

    private static void send(
            AgentSession session,
            ConfigHash hash,
            Supplier<Optional<byte[]>> body,
            Instant now,
            ServerToAgent.Builder answer) {
        SessionState state = session.state();
        if (!state.offers().mayOffer(hash, now)) {
            return;
        }
        body.get()
                .ifPresent(
                        bytes -> answer.setRemoteConfig(ServerMessages.remoteConfig(hash, bytes)));
        SessionState next = state.withOffers(state.offers().withOffer(hash, now, false));
        // An agent that already runs it reports nothing, so its last status may have been missed.
        if (next.offers().repeats() > 0) {
            answer.setFlags(answer.getFlags() | ServerMessages.FULL_STATE);
            next = next.askingForFullState(now);
        }
        session.state(next);
    }
}
