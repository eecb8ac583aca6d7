package dev.myriarch.lib.http.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.http.net.PeerMemory.Kind;
import dev.myriarch.testing.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PeerMemoryTest {
    private static final long MIB = 1 << 20;

    private final PeerMemory memory = PeerMemory.ofHeap(256 * MIB, MIB);

    @Test
    void strangersCannotTakeWhatIsForAgents() {
        List<PeerMemory.Hold> strangers = new ArrayList<>();
        boolean room = true;
        while (room) {
            PeerMemory.Hold hold = memory.open(Kind.ANONYMOUS);
            room = hold.resize(MIB);
            strangers.add(hold);
        }

        assertThat(strangers).hasSize(9);
        assertThat(memory.refused(Kind.ANONYMOUS)).isEqualTo(1);
        PeerMemory.Hold agent = memory.open(Kind.AGENTS);
        assertThat(agent.resize(32 * MIB)).isTrue();

        strangers.forEach(PeerMemory.Hold::close);
        agent.close();
        for (Kind kind : Kind.values()) {
            assertThat(memory.held(kind)).isZero();
        }
    }

    @Test
    void aLittleIsThereForEverybodyAlsoWhenTheRestIsTaken() {
        assertThat(memory.open(Kind.AGENTS).resize(32 * MIB)).isTrue();

        PeerMemory.Hold heartbeat = memory.open(Kind.AGENTS);
        assertThat(heartbeat.resize(2 << 10)).isTrue();
        assertThat(heartbeat.resize(64 << 10)).isFalse();
    }

    @Test
    void whatAPeerHoldsMovesWithItsKind() {
        PeerMemory.Hold hold = memory.open(Kind.ANONYMOUS);
        assertThat(hold.resize(MIB)).isTrue();

        hold.move(Kind.PEOPLE);
        assertThat(memory.held(Kind.ANONYMOUS)).isZero();
        assertThat(memory.held(Kind.PEOPLE)).isPositive();

        assertThat(hold.resize(0)).isTrue();
        assertThat(memory.held(Kind.PEOPLE)).isZero();
    }

    @Test
    void largeWorkTakesTurnsAndSmallWorkGoesOn() throws InterruptedException {
        AtomicInteger working = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        PeerMemory.Turn first = memory.turn(Kind.AGENTS, 4 * MIB).orElseThrow();
        assertThat(memory.turn(Kind.AGENTS, 100)).isPresent();
        assertThat(memory.turn(Kind.AGENTS, 64 << 10)).isPresent();
        List<Thread> others = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            others.add(
                    Thread.startVirtualThread(() -> {
                        try (PeerMemory.Turn _ = memory.turn(Kind.AGENTS, 4 * MIB).orElseThrow()) {
                            most.accumulateAndGet(working.incrementAndGet(), Math::max);
                            working.decrementAndGet();
                        }
                    }));
        }
        Await.until("all wait", Duration.ofSeconds(10), () -> memory.waiting(Kind.AGENTS) == 5);
        assertThat(working).hasValue(0);

        first.close();
        for (Thread other : others) {
            other.join();
        }
        assertThat(most).hasValue(1);
    }
}
