package dev.myriarch.delivery.opamp.session;

import dev.myriarch.delivery.opamp.decision.FailedConfigRecovery;
import dev.myriarch.delivery.opamp.decision.KnownAgent;
import dev.myriarch.delivery.opamp.decision.MessageDecision;
import dev.myriarch.delivery.opamp.decision.SessionState;
import dev.myriarch.delivery.opamp.spi.OpampMetrics;
import dev.myriarch.delivery.opamp.spi.OpampPorts;
import dev.myriarch.delivery.opamp.wire.AgentMessage;
import dev.myriarch.delivery.opamp.wire.AgentMessage.EffectiveConfigReport;
import dev.myriarch.fleet.agent.AgentEventType;
import dev.myriarch.fleet.agent.AgentWrite;
import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.fleet.agent.drift.EffectiveConfigComparator;
import dev.myriarch.fleet.agent.drift.OfferedConfig;
import dev.myriarch.lib.base.BoundedCache;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Compares the effective configuration with the offered configuration when an agent says that it
 * applied the offer. Each pair is compared once. Thread-safe.
 */
final class EffectiveConfigVerifier implements FailedConfigRecovery.Comparisons {
    private static final Logger LOG = System.getLogger("dev.myriarch.opamp");

    private static final int MOST_OFFERS = 32;
    private static final int LARGEST_OFFER = 32 << 10;

    /** Most agents of a fleet share one. */
    private final BoundedCache<ConfigHash, Optional<OfferedConfig>> offers =
            BoundedCache.clearedWhenFull(MOST_OFFERS);

    private final OpampPorts.Inventory inventory;
    private final SecretRedactor redactor;
    private final ChangeWriter writer;
    private final OpampMetrics metrics;

    EffectiveConfigVerifier(
            OpampPorts.Inventory inventory,
            SecretRedactor redactor,
            ChangeWriter writer,
            OpampMetrics metrics) {
        this.inventory = inventory;
        this.redactor = redactor;
        this.writer = writer;
        this.metrics = metrics;
    }

    /**
     * Adds the comparison that was made beforehand when it is due now, which saves it a write of
     * its own. The caller has the turn.
     */
    MessageDecision withEarlyProof(AgentSession session, MessageDecision decision) {
        KnownAgent agent = decision.state().agent();
        Optional<ConfigProof> proof =
                agent.uncompared()
                        .flatMap(report ->
                                session.takeEarlyProof()
                                        .filter(early -> early.report().equals(report)))
                        .filter(early ->
                                agent.wanted().desired().equals(Optional.of(early.offer())));
        if (proof.isEmpty()) {
            return decision;
        }
        ConfigProof early = proof.get();
        metrics.compared(early.result().text());
        return decision.with(
                new AgentWrite.Proof(early),
                compared(decision.state(), early.offer(), early.report(), early.result()));
    }

    /**
     * Compares when something new is to be compared; true when it was. A comparison that fails does
     * not fail the message. The caller has the turn.
     */
    boolean prove(AgentSession session, List<AgentMessage> messages, Instant now) {
        Optional<EffectiveConfigReport> latest = latestReport(messages);
        KnownAgent agent = session.state().agent();
        Optional<ConfigHash> report = agent.uncompared();
        if (report.isEmpty()) {
            compareEarly(session, latest);
            return false;
        }
        // A newer report than the stored one may have been lost, as with a replica that died.
        if (session.state().awaitsFullState() && latest.isEmpty()) {
            return false;
        }
        ConfigHash offer = agent.wanted().desired().orElseThrow();
        try {
            Optional<ConfigProof> proof = compare(offer, report.get(), latest);
            ConfigProof.Result result =
                    proof.map(ConfigProof::result).orElse(ConfigProof.Result.UNKNOWN);
            session.state(compared(session.state(), offer, report.get(), result));
            if (proof.isEmpty() || !inventory.store().storeProof(session.id(), proof.get())) {
                return false;
            }
            metrics.compared(proof.get().result().text());
            tell(session.id(), agent, proof.get(), now);
            return true;
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "agent " + session.id() + ": the comparison failed", e);
            session.state(
                    compared(session.state(), offer, report.get(), ConfigProof.Result.UNKNOWN));
            return false;
        }
    }

    /** The last effective configuration that came as a tree; a repeat of it comes without. */
    private static Optional<EffectiveConfigReport> latestReport(List<AgentMessage> messages) {
        for (AgentMessage message : messages.reversed()) {
            Optional<EffectiveConfigReport> report = message.report().effectiveConfig();
            if (report.isPresent() && report.get().tree().isPresent()) {
                return report;
            }
        }
        return Optional.empty();
    }

    /**
     * A supervisor reports the new configuration seconds before it says that it applied it.
     * Comparing now saves reading and parsing it again then.
     */
    private void compareEarly(AgentSession session, Optional<EffectiveConfigReport> report) {
        Optional<ConfigHash> offer = report.flatMap(_ -> session.state().agent().applying());
        if (offer.isEmpty()) {
            return;
        }
        try {
            // Only without differences: an agent decides how much memory those take.
            session.earlyProof(
                    compare(offer.get(), report.orElseThrow().hash(), report)
                            .filter(proof -> proof.differences().isEmpty()));
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "agent " + session.id() + ": the comparison is postponed", e);
        }
    }

    @Override
    public Optional<ConfigProof> withReport(ConfigHash offer, ConfigHash report) {
        return compare(offer, report, Optional.empty());
    }

    @Override
    public boolean contains(ConfigHash whole, ConfigHash part) {
        Optional<Value> asReport = offered(whole).map(OfferedConfig::hidden);
        return EffectiveConfigComparator.compare(part, offered(part), whole, asReport).result()
                == ConfigProof.Result.VERIFIED;
    }

    private Optional<OfferedConfig> offered(ConfigHash hash) {
        return inventory.rendered().find(hash).flatMap(body -> read(hash, body));
    }

    /** Empty when one of them is gone. */
    private Optional<ConfigProof> compare(
            ConfigHash offer, ConfigHash report, Optional<EffectiveConfigReport> latest) {
        Optional<byte[]> body = inventory.rendered().find(offer);
        if (body.isEmpty()) {
            return Optional.empty();
        }
        Optional<OfferedConfig> offered = read(offer, body.get());
        Optional<Value> atHand =
                latest.filter(each -> each.hash().equals(report))
                        .flatMap(EffectiveConfigReport::tree);
        if (atHand.isPresent()) {
            return Optional.of(EffectiveConfigComparator.compare(offer, offered, report, atHand));
        }
        return inventory
                .store()
                .effectiveConfig(report)
                .map(stored -> new String(stored.body(), StandardCharsets.UTF_8))
                .map(text -> EffectiveConfigComparator.compareStored(offer, offered, report, text));
    }

    private Optional<OfferedConfig> read(ConfigHash hash, byte[] body) {
        Function<ConfigHash, Optional<OfferedConfig>> parse =
                _ -> OfferedConfig.of(new String(body, StandardCharsets.UTF_8), redactor);
        return body.length <= LARGEST_OFFER
                ? offers.computeIfAbsent(hash, parse)
                : parse.apply(hash);
    }

    /** Heartbeats do not compare again; the next refresh of the session looks whether it is so. */
    private static SessionState compared(
            SessionState state, ConfigHash offer, ConfigHash report, ConfigProof.Result result) {
        KnownAgent.Contents contents =
                state.agent()
                        .contents()
                        .withCompared(new KnownAgent.Compared(offer, report, result));
        return state.withAgent(state.agent().withContents(contents));
    }

    /** A difference is told once for each offer, however often the agent reports it. */
    private void tell(AgentId id, KnownAgent agent, ConfigProof proof, Instant now) {
        boolean told =
                agent.contents()
                        .compared()
                        .filter(before -> before.offer().equals(proof.offer()))
                        .filter(before -> before.result() == ConfigProof.Result.DIFFERS)
                        .isPresent();
        if (proof.result() != ConfigProof.Result.DIFFERS || told) {
            return;
        }
        ConfigProof.Difference first = proof.differences().getFirst();
        writer.event(
                id,
                now,
                AgentEventType.CONFIG_DIFFERS,
                "running configuration differs at "
                        + first.path()
                        + (proof.differences().size() > 1
                                ? " and %d more".formatted(proof.differences().size() - 1)
                                : ""),
                Map.of(
                        "hash", proof.offer().hex(),
                        "path", first.path(),
                        "offered", first.offered(),
                        "reported", first.reported()));
    }
}
