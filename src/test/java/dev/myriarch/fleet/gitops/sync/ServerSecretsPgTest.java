package dev.myriarch.fleet.gitops.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.testing.TestDatabase;
import dev.myriarch.testing.TestRepository;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ServerSecretsPgTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final String TEXT = "Blue-Kettle-71 Green-Kettle-72";

    private final TestDatabase database = TestDatabase.create();

    @AfterEach
    void close() {
        database.close();
    }

    private ServerSecrets replica(String password, Instant now) {
        Snapshot snapshot =
                TestRepository.empty()
                        .blueprint("base", "receivers: {nop: {password: '%s'}}".formatted(password))
                        .snapshot(password);
        ServerSecrets secrets =
                new ServerSecrets(
                        () -> Optional.of(snapshot),
                        new KeyValueStorePg(database.database(), InstantSource.fixed(now)));
        assertThat(secrets.refresh(now)).isTrue();
        assertThat(secrets.refresh(now)).as("without a new revision").isFalse();
        return secrets;
    }

    @Test
    void aNewReplicaKnowsARemovedSecretUntilItExpires() {
        assertThat(replica("Blue-Kettle-71", START).current().removeFrom(TEXT))
                .isEqualTo("[REDACTED] Green-Kettle-72");
        Instant rotated = START.plus(ServerSecrets.RETENTION.multipliedBy(3));
        replica("Green-Kettle-72", rotated);
        Instant expiry = rotated.plus(ServerSecrets.RETENTION);

        assertThat(replica("${env:PASSWORD}", expiry.minusSeconds(1)).current().removeFrom(TEXT))
                .isEqualTo("[REDACTED] [REDACTED]");
        assertThat(replica("${env:PASSWORD}", expiry).current().removeFrom(TEXT))
                .isEqualTo("Blue-Kettle-71 [REDACTED]");
    }
}
