package dev.myriarch.platform.auth.token;

import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.cluster.BusEvent;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * What people do with enrollment tokens; none of it happens without its audit event. Thread-safe.
 */
public final class EnrollmentTokens {
    private static final int MAX_CHAIN = 100;

    private final Transactions<Stores> transactions;
    private final Consumer<BusEvent> events;
    private final InstantSource clock;
    private final RandomGenerator random;

    /** The stores of one transaction. */
    public record Stores(
            EnrollmentTokenStore tokens, HostCredentialStore credentials, AuditLog audit) {}

    /**
     * @param events sends to every replica
     * @param random a secure source
     */
    public EnrollmentTokens(
            Transactions<Stores> transactions,
            Consumer<BusEvent> events,
            InstantSource clock,
            RandomGenerator random) {
        this.transactions = transactions;
        this.events = events;
        this.clock = clock;
        this.random = random;
    }

    /** A token that was just made; its text is nowhere else. */
    public record Created(EnrollmentToken token, Secret text) {}

    /** At most 1000 tokens, newest first, with revoked tokens at the end. */
    public List<EnrollmentTokenUse> list() {
        return transactions.run(stores -> stores.tokens().list());
    }

    /**
     * @param fleet that the token is limited to; by default that of the token that it replaces
     * @param replaces the token whose successor it becomes, and whose labels it has by default
     * @param actor reference of the principal that wants it
     * @throws IllegalArgumentException when it would end before it begins
     */
    public Created create(
            EnrollmentTokenRequest tokenRequest,
            Optional<String> fleet,
            Optional<UUID> replaces,
            String actor) {
        Instant now = clock.instant();
        if (tokenRequest.expiresAt().filter(end -> !end.isAfter(now)).isPresent()) {
            throw new IllegalArgumentException("expiresAt must be in the future");
        }
        String text = Tokens.create(Brand.ENROLLMENT_TOKEN_PREFIX, random);
        return transactions.run(stores -> {
            stores.credentials().lock();
            // The request may have been authenticated before a revocation that has now finished.
            if (stores.tokens().isRevokedCreator(actor)) {
                throw new MyriarchException(ErrorCode.UNAUTHORIZED, "the API token was revoked");
            }
            Optional<EnrollmentToken> old = replaces.map(id -> require(stores, id).token());
            EnrollmentToken token =
                    new EnrollmentToken(
                            UuidV7.create(now),
                            Tokens.displayPrefix(text),
                            tokenRequest.name(),
                            // Fleets select by labels, and a host that moves takes the successor's.
                            old.filter(_ -> tokenRequest.labels().isEmpty())
                                    .map(EnrollmentToken::labels)
                                    .orElse(tokenRequest.labels()),
                            tokenRequest.multiplex(),
                            actor,
                            now,
                            tokenRequest.expiresAt(),
                            Optional.empty(),
                            new EnrollmentToken.Settings(
                                    fleet.or(() -> old.flatMap(each -> each.settings().fleet())),
                                    Optional.empty()),
                            Optional.empty());
            stores.audit().record(event(AuditAction.CREATE_ENROLLMENT_TOKEN, token, actor, now));
            if (!stores.tokens().insertIfAbsent(token, Tokens.hash(text))) {
                throw new IllegalStateException("a random token was there already");
            }
            old.ifPresent(each ->
                    store(
                            stores,
                            each,
                            new EnrollmentToken.Settings(
                                    each.settings().fleet(), Optional.of(token.id())),
                            actor));
            return new Created(token, new Secret(text));
        });
    }

    /** Changes the fleet limit or the successor. */
    public EnrollmentTokenUse update(
            UUID id, UnaryOperator<EnrollmentToken.Settings> change, String actor) {
        EnrollmentTokenUse updated =
                transactions.run(stores -> {
                    stores.credentials().lock();
                    EnrollmentToken token = require(stores, id).token();
                    store(stores, token, change.apply(token.settings()), actor);
                    return require(stores, id);
                });
        events.accept(new BusEvent.EnrollmentTokensChanged());
        return updated;
    }

    /** Ends the token now. Unlike a revocation, this leaves its host credentials valid. */
    public EnrollmentTokenUse expire(UUID id, String actor) {
        Instant now = clock.instant();
        EnrollmentTokenUse expired =
                transactions.run(stores -> {
                    stores.credentials().lock();
                    String name = require(stores, id).token().name();
                    if (stores.tokens().expire(id, now)) {
                        Value.Mapping details =
                                Value.ofTexts(Map.of("name", name, "expiresAt", now.toString()));
                        stores.audit()
                                .record(
                                        AuditAction.UPDATE_ENROLLMENT_TOKEN.event(
                                                now, actor, id.toString(), true, details));
                    }
                    return require(stores, id);
                });
        events.accept(new BusEvent.EnrollmentTokensChanged());
        return expired;
    }

    private void store(
            Stores stores, EnrollmentToken token, EnrollmentToken.Settings next, String actor) {
        if (next.equals(token.settings())) {
            return;
        }
        if (!next.successor().equals(token.settings().successor())) {
            next.successor().ifPresent(id -> checkSuccessor(stores, token, next.fleet(), id));
        }
        stores.tokens().update(token.id(), next);
        Map<String, String> details =
                Map.of(
                        "name", token.name(),
                        "fleet", next.fleet().orElse(""),
                        "successor", next.successor().map(UUID::toString).orElse(""));
        stores.audit()
                .record(
                        AuditAction.UPDATE_ENROLLMENT_TOKEN.event(
                                clock.instant(),
                                actor,
                                token.id().toString(),
                                true,
                                Value.ofTexts(details)));
    }

    private static void checkSuccessor(
            Stores stores, EnrollmentToken token, Optional<String> fleet, UUID id) {
        EnrollmentToken successor = require(stores, id).token();
        List<EnrollmentToken> chain = stores.credentials().chain(id);
        String problem = "";
        if (chain.stream().anyMatch(each -> each.id().equals(token.id()))) {
            problem = "the successors would form a cycle";
        } else if (chain.size() >= MAX_CHAIN) {
            problem = "it has too many successors; name the last one";
        } else if (successor.revokedAt().isPresent()) {
            problem = "it is revoked";
        } else if (successor.multiplex() != token.multiplex()) {
            problem = "only one of them is a multiplex token";
        } else if (!successor.settings().fleet().equals(fleet)) {
            problem = "their fleet limits differ; give both the same limit first";
        }
        if (!problem.isEmpty()) {
            throw new MyriarchException(
                    ErrorCode.VALIDATION_FAILED,
                    "token %s cannot be the successor of %s: %s"
                            .formatted(successor.name(), token.name(), problem));
        }
    }

    private static EnrollmentTokenUse require(Stores stores, UUID id) {
        return stores.tokens()
                .use(id)
                .orElseThrow(() ->
                        new MyriarchException(
                                ErrorCode.NOT_FOUND, "there is no enrollment token " + id));
    }

    /**
     * From now on nobody connects with the token or its host credentials, and every replica ends
     * the connections that began with it. Revoking it again changes nothing.
     *
     * @return the token as it was; empty when there is none of this id
     */
    public Optional<EnrollmentToken> revoke(UUID id, String actor) {
        Instant now = clock.instant();
        Optional<EnrollmentToken> known =
                transactions.run(stores -> {
                    Optional<EnrollmentToken> found =
                            stores.tokens().findAll(List.of(id)).stream().findFirst();
                    if (found.isPresent() && stores.tokens().revoke(id, now)) {
                        stores.audit()
                                .record(
                                        event(
                                                AuditAction.REVOKE_ENROLLMENT_TOKEN,
                                                found.get(),
                                                actor,
                                                now));
                    }
                    return found;
                });
        if (known.isPresent()) {
            events.accept(new BusEvent.EnrollmentTokensChanged());
        }
        return known;
    }

    private static AuditEvent event(
            AuditAction action, EnrollmentToken token, String actor, Instant now) {
        Map<String, String> details =
                new TreeMap<>(Map.of("name", token.name(), "prefix", token.prefix()));
        token.settings().fleet().ifPresent(fleet -> details.put("fleet", fleet));
        return action.event(now, actor, token.id().toString(), true, Value.ofTexts(details));
    }
}
