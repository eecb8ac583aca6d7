package dev.myriarch.app.restore;

import dev.myriarch.fleet.refusal.pg.RevocationFeedPg;
import dev.myriarch.lib.db.Jdbc;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Logs the revocations of all replicas and commands, so that they outlast the database. It reads
 * them from the database, so one replica's log is enough while that replica runs. Thread-safe, with
 * one caller of {@link #poll} at a time.
 */
public final class RevocationLogger {
    /** Shows that the log covers a time without revocations. */
    static final String CHECKPOINT = "revocation log checkpoint";

    static final Duration CHECKPOINT_INTERVAL = Duration.ofMinutes(5);

    private final Jdbc database;
    private final InstantSource clock;
    private final Consumer<String> log;
    private final RevocationFeedPg credentials;
    private final AccessChangeFeedPg changes;
    private final String process = HexFormat.of().toHexDigits(new SecureRandom().nextLong());
    private @Nullable RecordSigner signer;
    private final AtomicLong number = new AtomicLong();
    private final boolean writesCheckpoints;
    private Instant nextCheckpoint = Instant.MIN;
    private volatile Optional<Instant> polledAt = Optional.empty();

    public RevocationLogger(
            Jdbc database, InstantSource clock, boolean writesCheckpoints, Consumer<String> log) {
        this.database = database;
        this.clock = clock;
        this.log = log;
        credentials = new RevocationFeedPg(database);
        changes = new AccessChangeFeedPg(database, clock);
        this.writesCheckpoints = writesCheckpoints;
    }

    /** Logs what is new since the last call. */
    public void poll() {
        if (signer == null) {
            signer = RecordSigner.of(database, clock);
        }
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        credentials.next(now).forEach(each -> write(each.line(), now));
        changes.next(now).forEach(each -> write(AccessChangeFormat.write(each), now));
        polledAt = Optional.of(now);
        if (writesCheckpoints && !now.isBefore(nextCheckpoint)) {
            write(CHECKPOINT, now);
            nextCheckpoint = now.plus(CHECKPOINT_INTERVAL);
        }
    }

    /** At shutdown, logs up to when the log is complete. It does not wait for the database. */
    public void writeLastCheckpoint() {
        polledAt.filter(_ -> writesCheckpoints).ifPresent(last -> write(CHECKPOINT, last));
    }

    private void write(String body, Instant now) {
        log.accept(
                Objects.requireNonNull(signer)
                        .sign(
                                body,
                                new RecordSigner.Position(process, number.incrementAndGet(), now)));
    }
}
