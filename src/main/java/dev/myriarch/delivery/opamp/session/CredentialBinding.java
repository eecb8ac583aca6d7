package dev.myriarch.delivery.opamp.session;

import dev.myriarch.delivery.opamp.decision.IdentityRules;
import dev.myriarch.delivery.opamp.spi.OpampPorts;
import dev.myriarch.delivery.opamp.wire.Peer;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentEventType;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.agent.UpdaterLink;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.auth.token.AgentAuthenticator;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.auth.token.Credential;
import dev.myriarch.platform.auth.token.CredentialMoves;
import dev.myriarch.platform.auth.token.EnrolledHost;
import dev.myriarch.platform.auth.token.HostCredentialStore;
import dev.myriarch.platform.auth.token.HostId;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Decides whether a credential may speak for an agent, and binds the agent to it where that follows
 * from a re-enroll, a host's renewal or a token's successor. Thread-safe.
 */
final class CredentialBinding {
    private final AgentAuthenticator authenticator;
    private final AgentStore inventory;
    private final Transactions<OpampPorts.Audited> transactions;
    private final boolean autoRebind;

    /**
     * @param autoRebind whether any valid token may claim the agents of one that has ended
     */
    CredentialBinding(
            AgentAuthenticator authenticator,
            AgentStore inventory,
            Transactions<OpampPorts.Audited> transactions,
            boolean autoRebind) {
        this.authenticator = authenticator;
        this.inventory = inventory;
        this.transactions = transactions;
        this.autoRebind = autoRebind;
    }

    /** The outcome of a claim. */
    sealed interface Outcome {
        /**
         * @param hasMoved the agent was bound to something else until now
         */
        record Granted(boolean hasMoved) implements Outcome {}

        /** The agent belongs to another credential. */
        record Foreign() implements Outcome {}

        /**
         * The host credential has another agent of this kind.
         *
         * @param hasCopy see {@link Agent#hasCopy}
         */
        record Occupied(Optional<AgentId> holder, boolean hasCopy) implements Outcome {}
    }

    /**
     * @param stored empty for a new agent
     * @param slot which of a host's two agents it is
     */
    record Claim(
            AgentId id,
            Optional<Agent> stored,
            EnrolledHost.Slot slot,
            String hostName,
            Peer peer,
            Instant now) {
        AgentAuthentication.Accepted presented() {
            return peer.credential();
        }

        boolean isForeign() {
            return IdentityRules.ofCredential(
                            stored.map(Agent::credential), presented().credential())
                    instanceof IdentityRules.Claim.Foreign;
        }

        /** A copy must not take over whenever the original restarts. */
        boolean mayReplace(Agent member) {
            return !member.connection().online()
                    && !member.hasCopy()
                    && member.description().hostName().equals(hostName);
        }

        boolean isReenrolled() {
            return stored.filter(agent -> agent.credential().isEmpty()).isPresent();
        }

        Optional<Agent> agentToMove() {
            return stored.filter(agent -> !agent.credential().equals(presented().credential()));
        }
    }

    /** Whether the agent belongs to another credential and cannot move; changes nothing. */
    boolean refuses(Claim claim) {
        if (!claim.isForeign()) {
            return false;
        }
        Optional<UUID> bound = Credential.parse(claim.stored().orElseThrow().credential());
        Optional<UUID> presented = claim.presented().token();
        if (bound.isEmpty() || presented.isEmpty()) {
            return true;
        }
        boolean hasEnded = autoRebind && !authenticator.ended(Set.of(bound.get())).isEmpty();
        return !transactions.run(stores -> {
            HostCredentialStore store = stores.credentials();
            Optional<Credential> from = store.find(bound.get());
            if (hasEnded
                    && from.map(each -> CredentialMoves.belongsToToken(each, store)).orElse(true)) {
                return true;
            }
            return from.isPresent()
                    && store.find(presented.get())
                            .filter(to -> CredentialMoves.allows(from.get(), to, store))
                            .isPresent();
        });
    }

    /** For a claim that {@link #refuses} let pass. */
    Outcome bind(Claim claim) {
        if (claim.agentToMove().isEmpty()
                && (claim.presented().host().isEmpty() || hasJoined(claim))) {
            return new Outcome.Granted(false);
        }
        return transactions.run(stores -> {
            List<UUID> replaced = replacedCredentials(stores.credentials(), claim);
            if (!replaced.isEmpty()) {
                // Before any row, as in a revocation.
                stores.credentials().lock();
            }
            Optional<Outcome> refusal =
                    claim.presented().host().isPresent() ? join(stores, claim) : Optional.empty();
            if (refusal.isPresent()) {
                return refusal.get();
            }
            if (claim.agentToMove().isEmpty()) {
                return new Outcome.Granted(false);
            }
            if (!move(stores, claim)) {
                return new Outcome.Foreign();
            }
            if (!replaced.isEmpty()) {
                int _ = stores.credentials().revoke(replaced, claim.now());
            }
            return new Outcome.Granted(true);
        });
    }

    /** Whether {@link #join} would accept the agent and write nothing, as in most reconnects. */
    private boolean hasJoined(Claim claim) {
        return claim.stored().isPresent()
                && inventory.isHostMember(claim.id(), claim.presented().token().orElseThrow());
    }

    /**
     * The valid credentials that a re-enrolled agent leaves. No agent would be bound to them, and
     * their holder could still register one.
     */
    private static List<UUID> replacedCredentials(HostCredentialStore store, Claim claim) {
        if (!claim.isReenrolled()) {
            return List.of();
        }
        Optional<UUID> current = claim.presented().host().map(HostId::id);
        return store.hostsOf(claim.id()).stream()
                .filter(host -> !current.equals(Optional.of(host.id())))
                .flatMap(host -> store.ofHost(host.id()).stream())
                .filter(credential -> !credential.revoked())
                .map(Credential::id)
                .toList();
    }

    /** Makes the agent the collector or the updater of the credential's host; empty when it is. */
    private static Optional<Outcome> join(OpampPorts.Audited stores, Claim claim) {
        HostCredentialStore store = stores.credentials();
        Optional<Credential> own = claim.presented().token().flatMap(store::find);
        if (own.filter(each -> !each.revoked()).isEmpty()) {
            return Optional.of(new Outcome.Foreign());
        }
        EnrolledHost host = own.get().host().orElseThrow();
        if (!host.agents().contains(claim.id())) {
            if (isOfAnotherHost(store, claim, own.get())
                    && !host.mayAdopt(
                            claim.slot(),
                            claim.id(),
                            AgentId.parse(
                                    UpdaterLink.named(
                                            claim.stored().orElseThrow().description())))) {
                return Optional.of(new Outcome.Foreign());
            }
            Predicate<AgentId> isReplaceable =
                    id -> stores.agents().find(id).map(claim::mayReplace).orElse(true);
            if (!host.isVacant(claim.slot(), isReplaceable, claim.now())
                    || !store.assign(host, claim.slot(), claim.id(), claim.now())) {
                Optional<AgentId> holder =
                        host.member(claim.slot()).map(EnrolledHost.Member::agent);
                return Optional.of(
                        new Outcome.Occupied(
                                holder,
                                holder.flatMap(stores.agents()::find)
                                        .filter(Agent::hasCopy)
                                        .isPresent()));
            }
        }
        if (!own.get().used()) {
            store.markUsed(own.get().id(), claim.now());
        }
        return Optional.empty();
    }

    private static boolean isOfAnotherHost(HostCredentialStore store, Claim claim, Credential own) {
        return claim.isForeign()
                && Credential.parse(claim.stored().orElseThrow().credential())
                        .flatMap(store::find)
                        .filter(own::isOfSameHost)
                        .isEmpty();
    }

    /** False when another connection was faster. */
    private static boolean move(OpampPorts.Audited stores, Claim claim) {
        String from = claim.stored().orElseThrow().credential();
        String to = claim.presented().credential();
        AgentStore agents = stores.agents();
        if (!agents.rebind(claim.id(), from, to, claim.presented().labels(), claim.now())) {
            return false;
        }
        if (from.isEmpty()) {
            agents.addEvent(
                    AgentEventType.CREDENTIAL_BOUND.event(
                            claim.id(),
                            claim.now(),
                            "bound to the credential of this connection",
                            Map.of("credential", to)));
            return true;
        }
        Map<String, String> details = Map.of("from", from, "to", to);
        agents.addEvent(
                AgentEventType.CREDENTIAL_REBOUND.event(
                        claim.id(),
                        claim.now(),
                        claim.presented().host().isPresent()
                                ? "moved to a host credential"
                                : "moved to another enrollment token",
                        details));
        stores.audit()
                .record(
                        AuditAction.REBIND_AGENT.event(
                                claim.now(),
                                claim.peer().actor(),
                                claim.id().toString(),
                                true,
                                Value.ofTexts(details)));
        return true;
    }

    /** Whether an agent of either credential could move to the other one. */
    boolean areRelated(String one, String other) {
        return transactions.run(stores -> {
            HostCredentialStore store = stores.credentials();
            Optional<Credential> first = Credential.parse(one).flatMap(store::find);
            Optional<Credential> second = Credential.parse(other).flatMap(store::find);
            return first.isPresent()
                    && second.isPresent()
                    && (CredentialMoves.allows(first.get(), second.get(), store)
                            || CredentialMoves.allows(second.get(), first.get(), store));
        });
    }
}
