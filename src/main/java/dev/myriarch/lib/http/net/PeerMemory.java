package dev.myriarch.lib.http.net;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * The memory of this process that peers may fill: with requests and messages until they are dealt
 * with, and with answers until they are read. Every kind of peer has a share that the others cannot
 * take. What finds no room is refused, and nothing grows instead. Thread-safe.
 */
public final class PeerMemory {
    /** Reading a text into trees and writing it again takes so many times its size. */
    private static final int WORK_FACTOR = 16;

    private static final long PATIENCE_SECONDS = 10;
    private static final int KIB = 1 << 10;
    private static final long MOST = Integer.MAX_VALUE;

    private final Map<Kind, Share> shares;

    /** Peers with a share of their own. */
    public enum Kind {
        /** Peers without a valid credential. */
        ANONYMOUS("anonymous", 32, 4 << 10),
        /** Signed-in people and API tokens. */
        PEOPLE("people", 16, 4 << 10),
        AGENTS("agents", 8, 2 << 10),
        /** Collectors that report their own metrics and logs. */
        SELF_TELEMETRY("self_telemetry", 32, 4 << 10);

        private final String text;
        private final int part;

        /**
         * Bytes that each peer has anyway, so that a sign-in or a heartbeat never depends on
         * others. The bound on connections bounds them.
         */
        private final int free;

        Kind(String text, int part, int free) {
            this.text = text;
            this.part = part;
            this.free = free;
        }

        /** The name in metrics. */
        public String text() {
            return text;
        }
    }

    private static final class Share {
        private final long max;
        private final AtomicLong held = new AtomicLong();
        private final LongAdder refused = new LongAdder();
        private final int turns;
        private final Semaphore work;

        Share(long max) {
            this.max = max;
            turns = (int) Math.clamp(max / KIB, 1, MOST);
            // Fair, so that large work is not put off by small work for ever.
            work = new Semaphore(turns, true);
        }

        boolean take(long more) {
            if (held.addAndGet(more) > max && more > 0) {
                held.addAndGet(-more);
                refused.increment();
                return false;
            }
            return true;
        }
    }

    private PeerMemory(Map<Kind, Share> shares) {
        this.shares = Collections.unmodifiableMap(shares);
    }

    /**
     * Shares of a heap: an eighth for agents, half of that for people and a quarter for strangers.
     * As much again serves to work on what is there.
     *
     * @param largestMessage of an agent, which always has room
     */
    public static PeerMemory ofHeap(long heapBytes, long largestMessage) {
        Map<Kind, Share> shares = new EnumMap<>(Kind.class);
        for (Kind kind : Kind.values()) {
            long least = kind == Kind.AGENTS ? 2 * largestMessage : kind.free;
            shares.put(kind, new Share(Math.max(least, heapBytes / kind.part)));
        }
        return new PeerMemory(shares);
    }

    /** The same share for every kind. */
    public static PeerMemory ofShares(long bytes) {
        Map<Kind, Share> shares = new EnumMap<>(Kind.class);
        for (Kind kind : Kind.values()) {
            shares.put(kind, new Share(bytes));
        }
        return new PeerMemory(shares);
    }

    /** No bound but those of each request and message. */
    public static PeerMemory unlimited() {
        return ofShares(Long.MAX_VALUE);
    }

    private Share share(Kind kind) {
        Share share = shares.get(kind);
        if (share == null) {
            throw new IllegalStateException("no share for " + kind);
        }
        return share;
    }

    /** Bytes that these peers hold now, without what is free. */
    public long held(Kind kind) {
        return share(kind).held.get();
    }

    /** How often these peers found no room. */
    public long refused(Kind kind) {
        return share(kind).refused.sum();
    }

    /** How many of what these peers sent wait for a {@link #turn}. */
    public long waiting(Kind kind) {
        return share(kind).work.getQueueLength();
    }

    /**
     * The largest body that finds room when these peers hold nothing else. It grows by doubling, so
     * for a moment it may take twice its size.
     */
    public int largestBody(Kind kind) {
        return (int) Math.min(MOST, share(kind).max / 2);
    }

    /** Room for one peer, none at first. */
    public Hold open(Kind kind) {
        return new Hold(kind);
    }

    /**
     * Waits for a turn to work on something of this size, which takes much more memory than holding
     * it. Whoever has a turn must not wait for a peer.
     *
     * @return empty when the work before this takes too long
     */
    public Optional<Turn> turn(Kind kind, long bytes) {
        return turn(kind, bytes, () -> {});
    }

    /**
     * @param beforeWaiting runs only if the turn is not free at once
     */
    public Optional<Turn> turn(Kind kind, long bytes, Runnable beforeWaiting) {
        if (bytes <= kind.free) {
            return Optional.of(new Turn(new Semaphore(0), 0));
        }
        Share share = share(kind);
        // Never all of it, so that small work goes on beside the largest.
        long most = Math.max(1, share.turns / 4L * 3);
        int wanted = (int) Math.clamp(bytes / KIB * WORK_FACTOR, 1, most);
        try {
            // With a timeout, because the method without one overtakes those who wait.
            if (share.work.tryAcquire(wanted, 0, TimeUnit.SECONDS)) {
                return Optional.of(new Turn(share.work, wanted));
            }
            beforeWaiting.run();
            if (share.work.tryAcquire(wanted, PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                return Optional.of(new Turn(share.work, wanted));
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        share.refused.increment();
        return Optional.empty();
    }

    /** Work is under way until this is closed, once. */
    public static final class Turn implements AutoCloseable {
        private final Semaphore work;
        private final int taken;

        private Turn(Semaphore work, int taken) {
            this.work = work;
            this.taken = taken;
        }

        @Override
        public void close() {
            work.release(taken);
        }
    }

    /** The memory charged to one peer. Confined to one thread at a time. */
    public final class Hold implements AutoCloseable {
        private Kind kind;
        private long charged;

        private Hold(Kind kind) {
            this.kind = kind;
        }

        /** From now on this much; false when there is no room, and then nothing has changed. */
        public boolean resize(long bytes) {
            long more = Math.max(0, bytes - kind.free) - charged;
            if (more != 0 && !share(kind).take(more)) {
                return false;
            }
            charged += more;
            return true;
        }

        /** The peer turned out to be of another kind: what it holds counts there. */
        public void move(Kind next) {
            if (next != kind) {
                share(kind).held.addAndGet(-charged);
                share(next).held.addAndGet(charged);
                kind = next;
            }
        }

        public Kind kind() {
            return kind;
        }

        /** Gives everything back; more may be held afterwards. */
        @Override
        public void close() {
            share(kind).held.addAndGet(-charged);
            charged = 0;
        }
    }
}
