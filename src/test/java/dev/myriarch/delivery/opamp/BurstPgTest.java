package dev.myriarch.delivery.opamp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.opamp.session.AgentSession;
import dev.myriarch.delivery.opamp.session.FastPathHarness;
import dev.myriarch.delivery.opamp.session.OpampConversation;
import dev.myriarch.delivery.opamp.session.Presence;
import dev.myriarch.delivery.opamp.session.Replay;
import dev.myriarch.delivery.opamp.throttle.MessageConcurrencyLimiter;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ComponentHealth;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.Recording;
import dev.myriarch.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Messages that come together leave what they would leave one by one, with fewer writes. */
class BurstPgTest {
    private static final TestDatabase FIRST = TestDatabase.create();
    private static final TestDatabase SECOND = TestDatabase.create();

    private final FastPathHarness together = new FastPathHarness(new SessionHarness(FIRST), false);
    private final FastPathHarness apart = new FastPathHarness(new SessionHarness(SECOND), false);

    @AfterEach
    void close() {
        together.close();
        apart.close();
    }

    @AfterAll
    static void drop() {
        FIRST.close();
        SECOND.close();
    }

    private static List<AgentToServer> recorded(String first, String last) {
        return Recording.agent("websocket", first, last).stream()
                .map(Recording::agentMessage)
                .toList();
    }

    private void burst(List<AgentToServer> messages) {
        together.connection.burst(messages.stream().map(FastPathHarness::framed).toList());
    }

    private static AgentToServer health(AgentId id, long sequence) {
        return AgentMessages.of(id, sequence)
                .setHealth(ComponentHealth.newBuilder().setLastError("failure " + sequence))
                .build();
    }

    /** Without what tells connections apart, and how often a content was stored on the way. */
    private static List<String> rows(FastPathHarness harness) {
        return harness.harness.rows().stream()
                .map(row -> row.replaceAll("\"(connection_id|times_stored)\": [^,}]*", ""))
                .toList();
    }

    static IntStream seeds() {
        return IntStream.range(0, 6);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aRealSupervisorLeavesTheSameRowsHoweverItsMessagesAreGrouped(int seed) {
        Random random = new Random(seed);
        // From the first contact through a change, a crash loop, its repair and a restart.
        List<AgentToServer> all = recorded("000", "068");
        for (int from = 0, to; from < all.size(); from = to) {
            to = Math.min(all.size(), from + 1 + random.nextInt(8));
            List<AgentToServer> some = all.subList(from, to);

            burst(some);
            some.forEach(apart::say);

            assertThat(together.takeSaid()).hasSameSizeAs(some).hasSameSizeAs(apart.takeSaid());
            assertThat(rows(together)).as("up to message %d", to).isEqualTo(rows(apart));
        }
    }

    @Test
    void theReportsOfAChangeAreOneUpdate() {
        recorded("000", "012").forEach(together::say);
        together.harness.database.takeStatements();
        List<AgentToServer> change = recorded("015", "021");

        burst(change);

        assertThat(change).hasSize(4);
        assertThat(together.harness.database.takeStatements())
                .filteredOn(sql -> sql.startsWith("UPDATE") || sql.startsWith("BEGIN"))
                .hasSize(2);
    }

    @Test
    void aFailureInTheMiddleOfABurstIsMarkedAndTold() {
        recorded("000", "023").forEach(together::say);
        together.harness.desire(Replay.SUPERVISOR, Replay.offered("026"));
        together.refresh(Replay.SUPERVISOR);

        burst(recorded("026", "038"));

        assertThat(together.harness.agent(Replay.SUPERVISOR).assignment().failed())
                .contains(Replay.offered("026"));
        assertThat(together.harness.eventTypes(Replay.SUPERVISOR))
                .contains("config_failed", "health_changed");
    }

    @Test
    void healthFromBeforeAStatusIsStoredAsEarlier() {
        recorded("000", "004").forEach(together::say);
        together.harness.database.setBefore(_ -> together.clock().advance(Duration.ofMillis(1)));

        burst(List.of(health(Replay.SUPERVISOR, 3), recorded("006", "006").getFirst()));

        Reported reported = together.harness.agent(Replay.SUPERVISOR).reported();
        assertThat(reported.healthAt().orElseThrow())
                .isBefore(reported.remoteConfig().orElseThrow().at());
    }

    @Test
    void whatACopySaysBeforeItHearsItsNewUidIsNotStoredForTheOriginal() {
        AgentToServer first = recorded("000", "000").getFirst();
        together.say(first);
        AgentSession original = together.session(Replay.SUPERVISOR);
        Reported before = together.harness.agent(Replay.SUPERVISOR).reported();
        OpampConversation copy = together.harness.websocket();
        AgentDescription elsewhere =
                AgentDescription.newBuilder()
                        .addNonIdentifyingAttributes(AgentMessages.attribute("host.name", "copy"))
                        .build();

        // A starting supervisor gets its new UID from the second response on.
        SessionHarness.answer(copy, first.toBuilder().setAgentDescription(elsewhere).build());
        for (AgentToServer message :
                List.of(health(Replay.SUPERVISOR, 1), health(Replay.SUPERVISOR, 2))) {
            assertThat(SessionHarness.answer(copy, message).hasAgentIdentification()).isTrue();
        }

        assertThat(together.session(Replay.SUPERVISOR)).isSameAs(original);
        assertThat(together.harness.agent(Replay.SUPERVISOR).reported()).isEqualTo(before);
    }

    @Test
    void aGatewayHasNoBursts() {
        byte[] report = FastPathHarness.framed(health(Replay.SUPERVISOR, 1));
        assertThat(together.connection.beginsBurst(report)).isTrue();

        together.connect(
                new AgentAuthentication.Accepted("token:1", Optional.empty(), Map.of(), true));

        assertThat(together.connection.beginsBurst(report)).isFalse();
    }

    @Test
    void aMessageThatWaitsForAThreadCountsAsLoad() {
        MessageConcurrencyLimiter limiter = together.harness.manager.messageLimiter();
        IntStream.range(1, MessageConcurrencyLimiter.OVERLOAD_THRESHOLD)
                .forEach(_ -> limiter.begin(0));
        byte[] first = FastPathHarness.framed(recorded("000", "000").getFirst());
        assertThat(limiter.headroom()).isPositive();

        assertThat(together.connection.answerNow(first)).isEmpty();
        assertThat(limiter.headroom()).isZero();
        together.connection.binary(first);
        assertThat(limiter.headroom()).isPositive();

        assertThat(together.connection.answerNow(first)).isEmpty();
        together.connect(SessionHarness.TOKEN);
        assertThat(limiter.headroom()).as("after the connection has ended").isPositive();
    }

    @Test
    void theRestOfABurstDoesNotCountOnceItsCredentialHasEnded() {
        together.harness.database.setBefore(
                _ -> together.connection.credentialEnded(Presence.Ending.ofToken()));

        burst(recorded("000", "006"));

        assertThat(together.harness.eventTypes(Replay.SUPERVISOR)).containsExactly("registered");
    }

    @Test
    void aGapInABurstAsksForEverything() {
        recorded("000", "000").forEach(together::say);
        together.takeSaid();

        burst(
                List.of(
                        health(Replay.SUPERVISOR, 1),
                        health(Replay.SUPERVISOR, 3),
                        health(Replay.SUPERVISOR, 4)));

        assertThat(together.takeSaid())
                .hasSize(3)
                .last()
                .asString()
                .containsPattern("flags: [13]\\b");
    }

    @Test
    void aBurstThatCannotBeStoredIsAskedForAgain() {
        recorded("000", "012").forEach(together::say);
        List<AgentToServer> change = recorded("015", "021");
        together.harness.database.setBefore(_ -> {
            throw new IllegalStateException("no connection to the database");
        });
        burst(change);
        together.harness.database.setBefore(_ -> {});
        assertThat(together.takeSaid().getLast()).contains("Unavailable");

        together.say(
                AgentMessages.of(Replay.SUPERVISOR, change.getLast().getSequenceNum() + 1).build());

        assertThat(together.takeSaid().getLast()).contains("flags: 1");
    }

    @Test
    void nothingCountsAfterAMessageThatEndsTheConnection() {
        recorded("000", "000").forEach(together::say);
        List<String> before = rows(together);

        burst(List.of(health(new AgentId(new UUID(1, 1)), 1), health(Replay.SUPERVISOR, 1)));

        assertThat(rows(together)).isEqualTo(before);
    }

    @Test
    void eachMessageOfABurstCountsTowardsTheLimitOfChanges() {
        recorded("000", "000").forEach(together::say);
        together.takeSaid();
        for (int first = 1; first < 320; first += 8) {
            burst(
                    IntStream.range(first, first + 8)
                            .mapToObj(sequence -> health(Replay.SUPERVISOR, sequence))
                            .toList());
        }

        List<String> said = together.takeSaid();
        assertThat(said.subList(0, 296)).noneMatch(answer -> answer.contains("Unavailable"));
        assertThat(said.getLast()).contains("Unavailable");
        // The first contact was a change too, and the limit ends in the middle of a burst.
        assertThat(together.harness.agent(Replay.SUPERVISOR).reported().health())
                .asString()
                .contains("failure 299");
    }
}
