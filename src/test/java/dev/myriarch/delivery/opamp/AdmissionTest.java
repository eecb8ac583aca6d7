package dev.myriarch.delivery.opamp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.opamp.Admission.Verdict;
import dev.myriarch.delivery.opamp.decision.DecisionFixtures;
import dev.myriarch.delivery.opamp.spi.OpampSettings;
import dev.myriarch.delivery.opamp.throttle.MessageConcurrencyLimiter;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.auth.token.AgentCredentials;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.FakeAgentAuthenticator;
import dev.myriarch.testing.LogCapture;
import dev.myriarch.testing.SettableClock;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdmissionTest {
    private static final InetAddress CLIENT = address("192.0.2.1");
    private static final AgentAuthentication ACCEPTED =
            new AgentAuthentication.Accepted(
                    "token:1", Optional.of(new UUID(0, 1)), Map.of(), false);

    private final SettableClock clock = new SettableClock(DecisionFixtures.NOW);
    private AgentAuthentication answer = ACCEPTED;
    private int authentications;
    private final MessageConcurrencyLimiter messageLimiter = new MessageConcurrencyLimiter();

    private static InetAddress address(String text) {
        try {
            return InetAddress.getByName(text);
        } catch (UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    private Admission admission(int connections, int rate, int perIp, int perToken) {
        return new Admission(
                new OpampSettings.Limits(connections, rate, perIp, perToken, 1024, 1024),
                new AgentCredentials(
                        new FakeAgentAuthenticator(_ -> {
                            authentications++;
                            return answer;
                        }),
                        false),
                messageLimiter,
                clock);
    }

    private static Verdict ask(Admission admission, InetAddress client, OpampTransport transport) {
        return admission.admit(
                client,
                Optional.of("Bearer x"),
                AgentCredentials.Certificate.None::new,
                transport,
                false,
                () -> false);
    }

    private static Verdict ask(Admission admission) {
        return ask(admission, CLIENT, OpampTransport.WEBSOCKET);
    }

    private static Verdict.Refused refused(int status, long seconds, String reason) {
        return new Verdict.Refused(
                status,
                seconds == 0 ? Optional.empty() : Optional.of(Duration.ofSeconds(seconds)),
                reason);
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void anAgentBehindAProxyWaitsForTheRateOrTheStop(boolean stops) throws Exception {
        Admission admission = admission(10, 1, 100, 0);
        ask(admission);
        ask(admission);
        var waits = new CompletableFuture<Boolean>();
        var verdict =
                CompletableFuture.supplyAsync(
                        () ->
                                admission.admit(
                                        CLIENT,
                                        Optional.of("Bearer x"),
                                        AgentCredentials.Certificate.None::new,
                                        OpampTransport.WEBSOCKET,
                                        false,
                                        () -> waits.complete(true)),
                        Thread::startVirtualThread);
        assertThat(waits.get(1, TimeUnit.MINUTES)).isTrue();
        assertThat(verdict).isNotDone();

        if (stops) {
            admission.stop();
            assertThat(verdict.get()).isEqualTo(refused(503, 10, "shutdown"));
        } else {
            clock.advance(Duration.ofSeconds(1));
            assertThat(verdict.get()).isInstanceOf(Verdict.Admitted.class);
        }
        assertThat(admission.total()).isZero();
        assertThat(admission.connections()).isEqualTo(stops ? 2 : 3);
    }

    @Test
    void aNewAgentBehindAProxyDoesNotOvertakeOneThatWaits() throws Exception {
        Admission admission = admission(10, 1, 100, 0);
        ask(admission);
        ask(admission);
        Supplier<Verdict> proxied =
                () ->
                        admission.admit(
                                CLIENT,
                                Optional.of("Bearer x"),
                                AgentCredentials.Certificate.None::new,
                                OpampTransport.WEBSOCKET,
                                false,
                                () -> true);
        var first = new FutureTask<Verdict>(proxied::get);
        Thread thread = Thread.startVirtualThread(first);
        Await.until(
                "the first agent waits",
                Duration.ofMinutes(1),
                () -> thread.getState() == Thread.State.WAITING);

        var second =
                new FutureTask<Verdict>(() -> {
                    clock.advance(Duration.ofSeconds(1));
                    return proxied.get();
                });
        Thread.startVirtualThread(second);

        assertThat(first.get()).isInstanceOf(Verdict.Admitted.class);
        admission.stop();
        assertThat(second.get()).isEqualTo(refused(503, 10, "shutdown"));
    }

    @Test
    void aGoodCredentialComesIn() {
        Admission admission = admission(10, 10, 10, 0);
        assertThat(ask(admission))
                .isInstanceOfSatisfying(
                        Verdict.Admitted.class,
                        admitted -> {
                            assertThat(admitted.credential()).isEqualTo(ACCEPTED);
                            assertThat(admission.connections()).isEqualTo(1);
                            admitted.ticket().release();
                            admitted.ticket().release();
                            assertThat(admission.connections()).isZero();
                        });
    }

    @Test
    void aServerThatStopsTakesNobody() {
        Admission admission = admission(10, 10, 10, 0);
        admission.stop();
        assertThat(ask(admission)).isEqualTo(refused(503, 10, "shutdown"));
        assertThat(authentications).isZero();
    }

    @Test
    void aCrowdComesInAtTheFullRateAndHardlyAnybodyIsRefusedTwice() {
        int crowd = 18_000;
        Admission admission = admission(crowd, 200, crowd, 0);
        TreeMap<Long, Integer> coming = new TreeMap<>(Map.of(0L, crowd));
        int refusals = 0;
        long second = 0;
        for (; !coming.isEmpty(); second++) {
            for (int left = coming.getOrDefault(second, 0); left > 0; left--) {
                if (ask(admission) instanceof Verdict.Refused refused) {
                    refusals++;
                    coming.merge(
                            second + refused.retryAfter().orElseThrow().toSeconds(),
                            1,
                            Integer::sum);
                }
            }
            coming.remove(second);
            clock.advance(Duration.ofSeconds(1));
        }

        assertThat(admission.connections()).isEqualTo(crowd);
        assertThat(refusals).isLessThan(crowd);
        assertThat(second).isLessThanOrEqualTo(93);
    }

    @Test
    void whoDoesNotWaitCannotMakeTheLineEndless() {
        Admission admission = admission(100, 10, 10_000, 0);
        long longest = 0;
        for (int attempt = 0; attempt < 5_000; attempt++) {
            if (ask(admission) instanceof Verdict.Refused refused) {
                longest = Math.max(longest, refused.retryAfter().orElseThrow().toSeconds());
            }
        }
        assertThat(longest).isEqualTo(15);
    }

    @Test
    void aReplicaThatIsBehindLetsNewcomersInSlowly() {
        Admission admission = admission(100, 50, 100, 0);
        IntStream.rangeClosed(0, MessageConcurrencyLimiter.OVERLOAD_THRESHOLD)
                .forEach(_ -> messageLimiter.begin(0));

        assertThat(ask(admission)).isInstanceOf(Verdict.Admitted.class);
        assertThat(ask(admission)).isInstanceOf(Verdict.Admitted.class);
        assertThat(ask(admission)).isEqualTo(refused(429, 5, "busy"));
        assertThat(ask(admission, CLIENT, OpampTransport.HTTP))
                .isInstanceOf(Verdict.Admitted.class);
        clock.advance(Duration.ofSeconds(1));
        assertThat(ask(admission)).isInstanceOf(Verdict.Admitted.class);
        assertThat(ask(admission)).isInstanceOf(Verdict.Refused.class);

        IntStream.range(0, 201).forEach(_ -> messageLimiter.end(0));
        clock.advance(Duration.ofSeconds(1));
        assertThat(admission.total()).isEqualTo(50);
    }

    @Test
    void theCapacityIsWhatWouldBeAdmittedAndBadCredentialsUseNone() {
        Admission admission = admission(100, 5, 3, 0);
        assertThat(ask(admission)).isInstanceOf(Verdict.Admitted.class);
        answer = new AgentAuthentication.Refused();
        assertThat(ask(admission)).isInstanceOf(Verdict.Refused.class);

        assertThat(admission.total()).isEqualTo(9);
        assertThat(admission.forClient("192.0.2.1")).isEqualTo(4);
        assertThat(admission.forClient("192.0.2.2")).isEqualTo(6);
    }

    @ParameterizedTest
    @CsvSource({"0, 200", "300, 200", "400, 100", "450, 50", "500, 4", "5000, 4"})
    void theRateFollowsTheLoadAndTheCapacityIsWhatIsAdmitted(int messages, int rate) {
        Admission admission = admission(1_000, 200, 1_000, 0);
        IntStream.range(0, messages).forEach(_ -> messageLimiter.begin(0));

        for (int expected : List.of(2 * rate, rate)) {
            assertThat(admission.total()).isEqualTo(expected);
            assertThat(
                            Stream.generate(() -> ask(admission))
                                    .takeWhile(Verdict.Admitted.class::isInstance))
                    .hasSize(expected);
            clock.advance(Duration.ofSeconds(1));
        }
    }

    @Test
    void aQueuedAgentIsNotRefusedAfterItsHandshakeAndTheNextOnesWaitForIt() {
        Admission admission = admission(100, 1, 1, 0);
        for (int agent = 0; agent < 4; agent++) {
            assertThat(askQueued(admission)).isInstanceOf(Verdict.Admitted.class);
        }

        clock.advance(Duration.ofSeconds(2));
        assertThat(admission.total()).isZero();
        assertThat(admission.forClient("192.0.2.1")).isZero();
        clock.advance(Duration.ofSeconds(1));
        assertThat(admission.total()).isOne();
        assertThat(admission.forClient("192.0.2.1")).isOne();

        answer = new AgentAuthentication.Refused();
        assertThat(askQueued(admission)).isEqualTo(refused(401, 0, "unauthorized"));
        assertThat(admission.total()).isOne();
    }

    @Test
    void queuedConnectionsWithBadCredentialsUseTheRateOfTheirAddressButLeaveNoDebt() {
        Admission admission = admission(100, 100, 1, 0);
        answer = new AgentAuthentication.Refused();
        for (int attempt = 0; attempt < 5; attempt++) {
            assertThat(askQueued(admission)).isEqualTo(refused(401, 0, "unauthorized"));
        }

        assertThat(admission.forClient("192.0.2.1")).isZero();
        clock.advance(Duration.ofSeconds(1));
        assertThat(admission.forClient("192.0.2.1")).isOne();
    }

    private static Verdict askQueued(Admission admission) {
        return admission.admit(
                CLIENT,
                Optional.of("Bearer x"),
                AgentCredentials.Certificate.None::new,
                OpampTransport.WEBSOCKET,
                true,
                () -> false);
    }

    @Test
    void onlyLongWaitsOfManyAgentsForTheirHandshakesCountAsADelay() {
        Admission admission = admission(100, 5, 3, 0);
        IntStream.range(0, 100).forEach(_ -> admission.waitedForHandshake(Duration.ofMillis(200)));
        for (int reconnect = 0; reconnect < 100; reconnect++) {
            admission.waitedForHandshake(Duration.ofSeconds(30));
            clock.advance(Duration.ofSeconds(2));
        }
        assertThat(admission.lastDelay()).isEqualTo(Instant.EPOCH);

        IntStream.range(0, 11).forEach(_ -> admission.waitedForHandshake(Duration.ofSeconds(2)));
        assertThat(admission.lastDelay()).isEqualTo(clock.instant());
    }

    @Test
    void whoKeepsSilentSlowsNobodyDown() {
        Admission admission = admission(1_000, 10, 1_000, 0);
        List<Integer> letIn =
                IntStream.rangeClosed(1, 5)
                        .mapToObj(token -> keepSilent(admission, token))
                        .toList();

        assertThat(letIn).containsOnly(30);
    }

    /** Thirty come with one token at the replica's rate; returns how many got in. */
    private int keepSilent(Admission admission, int token) {
        answer =
                new AgentAuthentication.Accepted(
                        "token:" + token, Optional.of(new UUID(0, token)), Map.of(), false);
        int before = admission.connections();
        for (int attempt = 0; attempt < 30; attempt++) {
            ask(admission);
            clock.advance(Duration.ofMillis(100));
        }
        return admission.connections() - before;
    }

    @Test
    void eachClientHasItsRate() {
        Admission admission = admission(100, 100, 1, 0);
        assertThat(ask(admission)).isInstanceOf(Verdict.Admitted.class);
        assertThat(ask(admission)).isInstanceOf(Verdict.Admitted.class);
        assertThat(ask(admission)).isEqualTo(refused(429, 5, "rate_limited"));
        assertThat(ask(admission, address("192.0.2.2"), OpampTransport.HTTP))
                .isInstanceOf(Verdict.Admitted.class);
        clock.advance(Duration.ofSeconds(1));
        assertThat(ask(admission)).isInstanceOf(Verdict.Admitted.class);
        assertThat(authentications).isEqualTo(4);
    }

    @Test
    void pollsWithoutACredentialUseUpTheRateOfTheirClient() {
        Admission admission = admission(100, 100, 1, 0);
        answer = new AgentAuthentication.Refused();
        assertThat(Stream.generate(() -> ask(admission, CLIENT, OpampTransport.HTTP)).limit(3))
                .containsExactly(
                        refused(401, 0, "unauthorized"),
                        refused(401, 0, "unauthorized"),
                        refused(429, 5, "rate_limited"));
    }

    @Test
    void addressesOfOneNetworkOfVersionSixShareARate() {
        Admission admission = admission(100, 100, 1, 0);
        ask(admission, address("2001:db8::1"), OpampTransport.WEBSOCKET);
        assertThat(admission.admitAsNew(address("2001:db8::2"))).isEmpty();

        assertThat(ask(admission, address("2001:db8::ffff:1"), OpampTransport.WEBSOCKET))
                .isEqualTo(refused(429, 5, "rate_limited"));
        assertThat(ask(admission, address("2001:db8:0:1::1"), OpampTransport.WEBSOCKET))
                .isInstanceOf(Verdict.Admitted.class);
    }

    @Test
    void aFullReplicaRefusesWebSocketsBeforeItAsksForTheCredential() {
        Admission admission = admission(1, 100, 100, 0);
        Verdict first = ask(admission);
        assertThat(ask(admission)).isEqualTo(refused(503, 30, "too_many"));
        assertThat(authentications).isEqualTo(1);
        assertThat(ask(admission, CLIENT, OpampTransport.HTTP))
                .isInstanceOf(Verdict.Admitted.class);
        ((Verdict.Admitted) first).ticket().release();
        assertThat(ask(admission)).isInstanceOf(Verdict.Admitted.class);
    }

    @Test
    void badCredentialsAndAnUnavailableStoreAreTold() {
        Admission admission = admission(1, 1, 100, 0);
        answer = new AgentAuthentication.Refused();
        for (int i = 0; i < 5; i++) {
            assertThat(ask(admission)).isEqualTo(refused(401, 0, "unauthorized"));
        }
        answer = new AgentAuthentication.Unavailable();
        assertThat(ask(admission)).isEqualTo(refused(503, 5, "unavailable"));
        answer = new AgentAuthentication.TooMany(Duration.ofMillis(1200));
        assertThat(ask(admission)).isEqualTo(refused(429, 2, "too_many_failures"));
        // None took a place or a token of the replica.
        answer = ACCEPTED;
        assertThat(admission.connections()).isZero();
        assertThat(ask(admission)).isInstanceOf(Verdict.Admitted.class);
    }

    @Test
    void aClientThatGuessesIsSlowedDownAndAGoodCredentialOfItStillCounts() {
        Admission admission = admission(100, 100, 1000, 0);
        answer = new AgentAuthentication.Refused();
        for (int i = 0; i < 10; i++) {
            assertThat(ask(admission)).isEqualTo(refused(401, 0, "unauthorized"));
        }
        assertThat(ask(admission)).isEqualTo(refused(429, 6, "too_many_failures"));
        assertThat(ask(admission, CLIENT, OpampTransport.HTTP))
                .isEqualTo(refused(429, 6, "too_many_failures"));
        assertThat(ask(admission, address("192.0.2.2"), OpampTransport.HTTP))
                .isEqualTo(refused(401, 0, "unauthorized"));
        // To present nothing is no guess, as health checks do.
        assertThat(
                        admission.admit(
                                CLIENT,
                                Optional.empty(),
                                AgentCredentials.Certificate.None::new,
                                OpampTransport.HTTP,
                                false,
                                () -> false))
                .isEqualTo(refused(401, 0, "unauthorized"));

        answer = ACCEPTED;
        assertThat(ask(admission, CLIENT, OpampTransport.HTTP))
                .isInstanceOf(Verdict.Admitted.class);
        answer = new AgentAuthentication.Refused();
        assertThat(ask(admission)).isEqualTo(refused(429, 6, "too_many_failures"));
        clock.advance(Duration.ofSeconds(6));
        assertThat(ask(admission)).isEqualTo(refused(401, 0, "unauthorized"));
        assertThat(ask(admission)).isEqualTo(refused(429, 6, "too_many_failures"));
        assertThat(admission.connections()).isZero();
    }

    @Test
    void aCertificateIsVerifiedForThoseWhoMayTryOnly() {
        AtomicInteger verified = new AtomicInteger();
        Supplier<AgentCredentials.Certificate> rejected =
                () -> {
                    verified.incrementAndGet();
                    return new AgentCredentials.Certificate.Rejected();
                };
        Admission admission = admission(100, 100, 1, 0);
        for (int i = 0; i < 2; i++) {
            assertThat(
                            admission.admit(
                                    CLIENT,
                                    Optional.empty(),
                                    rejected,
                                    OpampTransport.WEBSOCKET,
                                    false,
                                    () -> false))
                    .isEqualTo(refused(401, 0, "unauthorized"));
        }
        assertThat(
                        admission.admit(
                                CLIENT,
                                Optional.empty(),
                                rejected,
                                OpampTransport.WEBSOCKET,
                                false,
                                () -> false))
                .isEqualTo(refused(429, 5, "rate_limited"));
        assertThat(verified).hasValue(2);
        assertThat(authentications).isZero();
        assertThat(admission.connections()).isZero();
    }

    @Test
    void theReplicaHasItsRate() {
        Admission admission = admission(100, 1, 100, 0);
        ask(admission);
        ask(admission);
        assertThat(ask(admission)).isEqualTo(refused(429, 5, "rate_limited"));
        assertThat(admission.connections()).isEqualTo(2);
    }

    @Test
    void aTokenHasItsConnections() {
        Admission admission = admission(100, 100, 100, 1);
        Verdict first = ask(admission);
        assertThat(ask(admission)).isEqualTo(refused(429, 30, "token_limit"));
        assertThat(ask(admission, CLIENT, OpampTransport.HTTP))
                .isInstanceOf(Verdict.Admitted.class);
        ((Verdict.Admitted) first).ticket().release();
        assertThat(ask(admission)).isInstanceOf(Verdict.Admitted.class);
        assertThat(admission.connections()).isEqualTo(1);
    }

    @Test
    void whoeverIsRefusedIsNamedInTheLogOnceAnHour() {
        answer = new AgentAuthentication.Refused();
        Admission admission = admission(10, 10, 10, 0);
        try (LogCapture log = LogCapture.of("dev.myriarch.opamp")) {
            ask(admission);
            ask(admission);
            ask(admission, address("192.0.2.2"), OpampTransport.HTTP);
            clock.advance(Duration.ofHours(1));
            ask(admission);
            assertThat(log.lines())
                    .extracting(line -> line.replaceFirst(": .*", ""))
                    .containsExactly(
                            "WARNING an agent at 192.0.2.1 is refused",
                            "WARNING an agent at 192.0.2.2 is refused",
                            "WARNING an agent at 192.0.2.1 is refused");
        }
    }
}
