package dev.myriarch.platform.auth.token;

import dev.myriarch.lib.base.Brand;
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
import java.util.UUID;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * What people do with enrollment tokens; none of it happens without its audit event. Thread-safe.
 */
public final class EnrollmentTokens {
    private final Transactions<Stores> transactions;
    private final Consumer<BusEvent> events;
    private final InstantSource clock;
    private final RandomGenerator random;

    /** The stores of one transaction. */
    public record Stores(EnrollmentTokenStore tokens, AuditLog audit) {}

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
     * @param actor reference of the principal that wants it
     * @throws IllegalArgumentException when it would end before it begins
     */
    public Created create(EnrollmentTokenRequest tokenRequest, String actor) {
        Instant now = clock.instant();
        if (tokenRequest.expiresAt().filter(end -> !end.isAfter(now)).isPresent()) {
            throw new IllegalArgumentException("expiresAt must be in the future");
        }
        String text = Tokens.create(Brand.ENROLLMENT_TOKEN_PREFIX, random);
        EnrollmentToken token =
                new EnrollmentToken(
                        UuidV7.create(now),
                        Tokens.displayPrefix(text),
                        tokenRequest.name(),
                        tokenRequest.labels(),
                        tokenRequest.multiplex(),
                        actor,
                        now,
                        tokenRequest.expiresAt(),
                        Optional.empty());
        boolean isNew =
                transactions.run(stores -> {
                    stores.audit()
                            .record(event(AuditAction.CREATE_ENROLLMENT_TOKEN, token, actor, now));
                    return stores.tokens().insertIfAbsent(token, Tokens.hash(text));
                });
        if (!isNew) {
            throw new IllegalStateException("a random token was there already");
        }
        return new Created(token, new Secret(text));
    }

    /**
     * From now on nobody connects with the token, and every replica ends the connections that began
     * with it. Revoking it again changes nothing.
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
        return action.event(
                now,
                actor,
                token.id().toString(),
                true,
                Value.ofTexts(Map.of("name", token.name(), "prefix", token.prefix())));
    }
}
