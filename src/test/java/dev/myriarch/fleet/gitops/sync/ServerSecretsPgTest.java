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
        return replica(repository(password).snapshot(password), now);
    }

    private static TestRepository repository(String password) {
        return TestRepository.empty()
                .blueprint("base", "receivers: {nop: {password: '%s'}}".formatted(password));
    }

    private ServerSecrets replica(Snapshot snapshot, Instant now) {
        ServerSecrets secrets =
                new ServerSecrets(
                        () -> Optional.of(snapshot),
                        new KeyValueStorePg(database.database(), InstantSource.fixed(now)));
        assertThat(secrets.refresh(now)).isTrue();
        assertThat(secrets.refresh(now)).as("without a new revision").isFalse();
        return secrets;
    }

    @Test
    void aRemovedSecretThatHasBecomeTheNameOfAFleetIsShown() {
        replica("stores-2026", START);
        replica("Blue-Kettle-71", START);
        Snapshot withFleet =
                repository("${env:PASSWORD}")
                        .object("Fleet", "stores-2026", "{blueprint: base, selector: {}}")
                        .snapshot("r3");

        assertThat(replica(withFleet, START).current().removeFrom("stores-2026 Blue-Kettle-71"))
                .isEqualTo("stores-2026 [REDACTED]");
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
