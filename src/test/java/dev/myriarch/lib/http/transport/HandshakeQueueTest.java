package dev.myriarch.lib.http.transport;

import static dev.myriarch.lib.http.transport.HandshakeQueue.Kind.BULK;
import static dev.myriarch.lib.http.transport.HandshakeQueue.Kind.NEW_AGENT;
import static dev.myriarch.lib.http.transport.HandshakeQueue.Kind.PRIORITY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.http.net.AdmissionCapacity;
import dev.myriarch.lib.http.transport.HandshakeQueue.Client;
import dev.myriarch.lib.http.transport.HandshakeQueue.Kind;
import dev.myriarch.lib.http.transport.HandshakeQueue.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class HandshakeQueueTest implements AdmissionCapacity {
    private long now;
    private int capacity = 10_000;
    private final Map<String, Integer> clientCapacity = new HashMap<>();
    private final List<Runnable> retries = new ArrayList<>();
    private final HandshakeQueue queue = new HandshakeQueue(1, () -> now, retries::add);

    /** Turns that got the permit, in order, and how many of them have released it. */
    private final List<Turn> started = new ArrayList<>();

    private int released;

    @Override
    public int total() {
        return capacity;
    }

    @Override
    public int forClient(String clientKey) {
        return clientCapacity.getOrDefault(clientKey, 10_000);
    }

    @BeforeEach
    void takeTheOnlyPermit() {
        queue.paceBy(this);
        assertThat(queue.proceed()).isCompletedWithValue(true);
    }

    private Turn join(String client, Kind kind) {
        return watch(queue.join(new Client(client, 443), kind, () -> true));
    }

    private Turn watch(Turn turn) {
        var _ =
                turn.permit()
                        .thenAccept(granted -> {
                            if (granted) {
                                started.add(turn);
                            }
                        });
        return turn;
    }

    private List<Turn> join(int count, String client, Kind kind) {
        return Stream.generate(() -> join(client, kind)).limit(count).toList();
    }

    private void open() {
        queue.release();
        compute();
    }

    private void compute() {
        for (int before = -1; before < started.size(); computeUntilNextRetry()) {
            before = started.size();
        }
    }

    /** Runs the retry that is due, and each first step that gets the permit. */
    private void computeUntilNextRetry() {
        List<Runnable> due = List.copyOf(retries);
        retries.clear();
        due.forEach(Runnable::run);
        computeWithoutRetry();
    }

    private void computeWithoutRetry() {
        while (released < started.size()) {
            assertThat(started).as("one permit").hasSize(++released);
            queue.release();
        }
    }

    @Test
    void aHandshakeInProgressComesFirst() {
        join("user", PRIORITY);
        CompletableFuture<Boolean> inProgress = queue.proceed();
        assertThat(inProgress).isNotDone();

        queue.release();

        assertThat(inProgress).isCompletedWithValue(true);
        assertThat(started).isEmpty();
    }

    @Test
    void theKindsAlternateSoThatNeitherStarves() {
        List<Turn> agents = join(2, "balancer", NEW_AGENT);
        List<Turn> users = join(3, "balancer", PRIORITY);

        open();

        assertThat(started)
                .containsExactly(
                        users.get(2), agents.get(1), users.get(1), agents.get(0), users.get(0));
    }

    @Test
    void aUserDoesNotWaitForTheSelfTelemetryOfOtherAddresses() {
        IntStream.range(0, 1_000).forEach(host -> join("host" + host, BULK));
        List<Turn> pages = join(3, "user", PRIORITY);

        open();

        assertThat(started).hasSize(1_003);
        assertThat(started.subList(0, 5)).containsAll(pages);
    }

    @Test
    void theNewestBulkClientStartsFirstButGetsOneTurn() {
        Turn oldest = join("oldest", BULK);
        Turn newer = join("newer", BULK);
        List<Turn> greedy = join(2, "greedy", BULK);

        open();

        assertThat(started).containsExactly(greedy.get(1), newer, oldest, greedy.get(0));
    }

    @Test
    void theRetryOfABulkClientThatGaveUpCountsAsNewest() {
        Turn abandoned = join("host", BULK);
        now += HandshakeQueue.MAX_BULK_WAIT.toNanos() + 1;
        Turn other = join("other", BULK);
        retries.removeFirst().run();
        Turn retry = join("host", BULK);

        open();

        assertThat(abandoned.permit()).isCompletedWithValue(false);
        assertThat(started).containsExactly(retry, other);
    }

    @Test
    void aBulkHandshakeShowsTheDelayOfOthersOnlyInAStorm() {
        join(100, "greedy", BULK);
        now += Duration.ofSeconds(5).toNanos();
        List<Turn> hosts =
                IntStream.rangeClosed(0, HandshakeQueue.FEW_CLIENTS)
                        .mapToObj(host -> join("host" + host, BULK))
                        .toList();

        open();

        assertThat(hosts.getLast().delay()).hasSeconds(5);
        assertThat(hosts.getFirst().delay()).isZero();
    }

    @Test
    void bulkHandshakesLeaveTheCpuToThreadsThatQueueForIt() {
        List<Turn> reports = join(20, "balancer", BULK);
        List<Turn> agents = join(20, "balancer", NEW_AGENT);
        now += 2 * HandshakeQueue.MAX_LAG.toNanos();
        retries.removeFirst().run();
        queue.release();
        computeWithoutRetry();
        assertThat(started).containsExactly(reports.getLast(), agents.getLast());

        compute();
        assertThat(started).hasSize(40);
    }

    @Test
    void oneClientCannotKeepAnotherOut() {
        join(1_000, "greedy", PRIORITY);
        Turn other = join("other", PRIORITY);
        Turn otherListener = watch(queue.join(new Client("greedy", 8443), PRIORITY, () -> true));
        join(1_000, "greedy", PRIORITY);

        open();

        assertThat(started.subList(1, 3)).containsExactly(other, otherListener);
    }

    @Test
    void newAgentsWaitForCapacityAndOthersDoNot() {
        capacity = 0;
        List<Turn> agents = join(5, "balancer", NEW_AGENT);
        Turn user = join("balancer", PRIORITY);
        open();
        assertThat(started).containsExactly(user);

        capacity = 2;
        compute();
        assertThat(started).containsExactly(user, agents.get(4), agents.get(3));
    }

    @Test
    void newAgentsStartOneByOneWhileThreadsQueueForTheCpu() {
        join(20, "balancer", NEW_AGENT);

        now += 2 * HandshakeQueue.MAX_LAG.toNanos();
        retries.removeFirst().run();
        queue.release();
        computeWithoutRetry();
        assertThat(started).hasSize(1);

        computeUntilNextRetry();
        assertThat(started).hasSize(1 + HandshakeQueue.STARTS_PER_PERMIT);
    }

    @Test
    void priorityHandshakesThatFillTheCpuDoNotStarveNewAgents() {
        join(20, "balancer", NEW_AGENT);
        join(10, "balancer", PRIORITY);

        now += 2 * HandshakeQueue.MAX_LAG.toNanos();
        retries.removeFirst().run();
        queue.release();
        computeWithoutRetry();

        assertThat(started).hasSize(10 + 10);
    }

    @Test
    void aConnectionThatWasNotAdmittedCostsNoCapacity() {
        capacity = 1;
        join(3, "revoked", NEW_AGENT);
        open();

        started.getLast().close();
        compute();

        assertThat(started).hasSize(2);
    }

    @Test
    void aClientAtItsOwnRateDelaysNoOther() {
        clientCapacity.put("site", 1);
        List<Turn> site = join(3, "site", NEW_AGENT);
        List<Turn> other = join(2, "other", NEW_AGENT);

        open();

        assertThat(started).containsExactly(site.get(2), other.get(1), other.get(0));
    }

    @Test
    void stalledHandshakesDelayNewAgentsOnlyForAWhile() {
        join(1_000, "stalling", NEW_AGENT);
        open();
        Turn agent = join("other", NEW_AGENT);
        compute();
        assertThat(started).hasSize(HandshakeQueue.MAX_STARTED);

        now += HandshakeQueue.STARTED_FOR.toNanos() + 1;
        compute();

        assertThat(started.indexOf(agent)).isEqualTo(HandshakeQueue.MAX_STARTED + 1);
    }

    @Test
    void aClientWithoutASlotWaitsAndDelaysNoOther() {
        AtomicBoolean hasSlot = new AtomicBoolean();
        Turn full = watch(queue.join(new Client("full", 443), PRIORITY, hasSlot::get));
        Turn other = join("other", PRIORITY);
        open();
        assertThat(started).containsExactly(other);

        hasSlot.set(true);
        compute();
        assertThat(started).containsExactly(other, full);
    }

    @Test
    void retriesAskTheClientsWithoutASlotInTurns() {
        queue.release();
        List<Integer> asked = new ArrayList<>();
        IntStream.range(0, 2 * HandshakeQueue.MAX_RETRIED)
                .forEach(site ->
                        queue.join(
                                new Client("site" + site, 443), PRIORITY, () -> !asked.add(site)));
        asked.clear();

        computeUntilNextRetry();
        assertThat(asked).hasSize(HandshakeQueue.MAX_RETRIED);

        computeUntilNextRetry();
        assertThat(asked).hasSize(2 * HandshakeQueue.MAX_RETRIED).doesNotHaveDuplicates();
    }

    @Test
    void theDelayIsThatOfTheOldestConnectionOfTheSameClient() {
        join("balancer", NEW_AGENT);
        now += Duration.ofSeconds(20).toNanos();
        Turn sameClient = join("balancer", NEW_AGENT);
        Turn otherClient = join("other", NEW_AGENT);

        open();

        assertThat(sameClient.delay()).hasSeconds(20);
        assertThat(otherClient.delay()).isZero();
    }

    @Test
    void everyStartedAgentIsAdmittedAndNoTurnIsLostInAnyOrderOfEvents() {
        Random random = new Random(26);
        capacity = 0;
        open();
        List<Turn> all = new ArrayList<>();
        int answered = 0;
        for (int step = 0;
                step < 20_000 || answered < started.size() || !retries.isEmpty();
                step++) {
            int event = step < 20_000 ? random.nextInt(5) : 3 + step % 2;
            if (event <= 1) {
                all.add(join("site" + random.nextInt(7), NEW_AGENT));
            } else if (event == 2 && !all.isEmpty()) {
                Turn timedOut = all.get(random.nextInt(all.size()));
                timedOut.cancel();
                if (!timedOut.permit().join() && random.nextBoolean()) {
                    timedOut.close();
                }
            } else if (event == 3) {
                capacity++;
            } else if (answered < started.size()) {
                assertThat(capacity--).as("capacity at step %d", step).isPositive();
                started.get(answered++).close();
            }
            compute();
        }
        assertThat(all).allMatch(turn -> turn.permit().isDone());
        assertThat(answered).isGreaterThan(4_000);
        assertThat(queue.proceed()).isCompletedWithValue(true);
    }
}
