package dev.myriarch.platform.auth.token;

import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Where people make and revoke API tokens; none of it happens without its audit event. Thread-safe.
 */
public final class ApiTokenAdministration {
    private static final int LONGEST_NAME = 100;

    private final Transactions<Stores> transactions;
    private final Duration longestLife;
    private final Consumer<BusEvent> events;
    private final InstantSource clock;
    private final RandomGenerator random;

    /** The stores of one transaction. */
    public record Stores(ApiTokenStore tokens, ApiTokenRevocation revocation, AuditLog audit) {}

    /**
     * @param longestLife zero: no limit
     * @param events sends to every replica
     * @param random a secure source
     */
    public ApiTokenAdministration(
            Transactions<Stores> transactions,
            Duration longestLife,
            Consumer<BusEvent> events,
            InstantSource clock,
            RandomGenerator random) {
        this.transactions = transactions;
        this.longestLife = longestLife;
        this.events = events;
        this.clock = clock;
        this.random = random;
    }

    /** What a new token shall be. */
    public record Wish(String name, Rights rights, Optional<Instant> expiresAt) {}

    /** A token that was just made; its text is nowhere else. */
    public record Created(ApiToken token, Secret text) {}

    /** At most 1000 tokens, newest first, with revoked tokens at the end. */
    public List<ApiTokenUse> list() {
        return transactions.run(stores -> stores.tokens().list());
    }

    /**
     * Makes a token that may do no more than its maker and does not outlive it.
     *
     * @throws IllegalArgumentException when the name is wrong, or it would end before it begins
     */
    public Created create(Wish wish, Principal maker) {
        Instant now = clock.instant();
        if (wish.name().isBlank() || wish.name().length() > LONGEST_NAME) {
            throw new IllegalArgumentException("the name must have 1 to 100 characters");
        }
        if (wish.expiresAt().filter(end -> !end.isAfter(now)).isPresent()) {
            throw new IllegalArgumentException("expiresAt must be in the future");
        }
        if (wish.rights().role() == Role.ADMIN && wish.rights().fleets().isLimited()) {
            throw new IllegalArgumentException(
                    "an administrator can't be limited to fleets: choose operator or viewer");
        }
        String text = Tokens.create(Brand.API_TOKEN_PREFIX, random);
        ApiToken created =
                transactions.run(stores -> {
                    ApiToken token =
                            new ApiToken(
                                    UuidV7.create(now),
                                    Tokens.displayPrefix(text),
                                    wish.name(),
                                    wish.rights().and(maker.rights()),
                                    maker.reference(),
                                    now,
                                    end(wish, endOf(maker, stores.tokens()), now),
                                    Optional.empty());
                    if (!stores.tokens().insertIfAbsent(token, Tokens.hash(text))) {
                        throw new IllegalStateException("a random token was there already");
                    }
                    stores.audit()
                            .record(
                                    AuditAction.CREATE_API_TOKEN.event(
                                            now,
                                            maker.reference(),
                                            token.id().toString(),
                                            true,
                                            Value.ofTexts(token.auditDetails())));
                    return token;
                });
        return new Created(created, new Secret(text));
    }

    private static Optional<Instant> endOf(Principal maker, ApiTokenStore tokens) {
        return maker.type().equals("token")
                ? tokens.find(UUID.fromString(maker.id())).flatMap(ApiToken::expiresAt)
                : Optional.empty();
    }

    /** The earliest of all ends. */
    private Optional<Instant> end(Wish wish, Optional<Instant> ofMaker, Instant now) {
        Optional<Instant> latest =
                longestLife.isZero() ? Optional.empty() : Optional.of(now.plus(longestLife));
        return Stream.of(wish.expiresAt(), ofMaker, latest)
                .flatMap(Optional::stream)
                .min(Instant::compareTo);
    }

    /** See {@link ApiTokenRevocation#preview}. */
    public Optional<TokenDependents> preview(UUID id, boolean keepEnrollmentTokens) {
        return transactions.run(
                stores -> stores.revocation().preview(id, keepEnrollmentTokens, clock.instant()));
    }

    /** Runs {@link ApiTokenRevocation#revoke}, and tells every replica. */
    public Optional<TokenDependents> revoke(
            UUID id, boolean keepEnrollmentTokens, Principal actor) {
        Optional<TokenDependents> found =
                transactions.run(stores ->
                        stores.revocation()
                                .revoke(
                                        id,
                                        keepEnrollmentTokens,
                                        actor.reference(),
                                        clock.instant()));
        if (found.isPresent()) {
            events.accept(new BusEvent.CredentialsChanged());
            events.accept(new BusEvent.EnrollmentTokensChanged());
        }
        return found;
    }
}
