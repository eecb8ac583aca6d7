package dev.myriarch.lib.db;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Batches the requests of many threads into one database call. Requests that arrive during a call
 * are queued, and the next call serves them together. One of the waiting threads makes the call, so
 * there is no background thread. After a call that several requests shared, the next one waits
 * briefly for more, unless that delays a thread that makes request after request (ADR 0013).
 * Thread-safe; the queue is limited.
 *
 * @param <Q> a request
 * @param <A> its result
 */
public final class RequestBatcher<Q, A> {
    /** A batch of this size starts without waiting for more requests. */
    static final int ENOUGH = 64;

    /**
     * A thread with more requests in a row works through a backlog, such as a gateway's, where the
     * waits would add up. One agent's reports need fewer.
     */
    static final int SERIAL = 16;

    /** Requests of a thread are in a row if they are at most this many intervals apart. */
    private static final int ROW_INTERVALS = 20;

    private static final Pace PACE = new Pace(Duration.ofMillis(10), Duration.ofMillis(50));

    private final Limits limits;
    private final Pace pace;
    private final Function<Q, ?> subject;
    private final Function<List<Q>, List<Outcome<A>>> call;
    private final ReentrantLock lock = new ReentrantLock();
    private final Deque<Waiting<Q, A>> queue = new ArrayDeque<>();
    private boolean busy;
    private @Nullable Thread gatherer;
    private volatile @Nullable Thread caller;

    // In nano time. The first is used only by the thread that makes the next call.
    private long gathersUntil = System.nanoTime();
    private long lastArrival;
    private long periodStart = System.nanoTime();

    // Requests in a row, of the threads that asked in this period and in the one before.
    private Map<Thread, Integer> inARow = new HashMap<>();
    private Map<Thread, Integer> inARowBefore = Map.of();

    /**
     * How long a call waits for more requests.
     *
     * @param lull at most this long after the last request, because those who wait may be all
     * @param interval at most this long after the previous call
     */
    record Pace(Duration lull, Duration interval) {}

    /**
     * @param waiting requests that may wait
     * @param together requests that one call answers
     * @param timeout how long a request waits for its call
     */
    public record Limits(int waiting, int together, Duration timeout) {}

    /** The outcome of a request. */
    public sealed interface Outcome<A> {
        record Answered<A>(A answer) implements Outcome<A> {}

        record Failed<A>(RuntimeException failure) implements Outcome<A> {}
    }

    private enum Phase {
        QUEUED,
        TAKEN,
        /** Its thread makes the next call. */
        LEADS,
        DONE
    }

    /** A request and its thread. */
    private static final class Waiting<Q, A> {
        final Q request;
        final Thread thread = Thread.currentThread();
        volatile Phase phase = Phase.QUEUED;

        /** Only the first in the queue sets a timer: the time of the others is over later. */
        volatile boolean watchesClock;

        boolean isSerial;
        @Nullable Outcome<A> outcome;

        Waiting(Q request) {
            this.request = request;
        }

        void become(Phase next) {
            phase = next;
            LockSupport.unpark(thread);
        }
    }

    /**
     * @param subject of a request: two requests about one are never in the same call, and are
     *     answered in the order in which they were asked
     * @param call gives an outcome for each request, in their order; when it throws, all failed
     */
    public RequestBatcher(
            Limits limits, Function<Q, ?> subject, Function<List<Q>, List<Outcome<A>>> call) {
        this(limits, PACE, subject, call);
    }

    RequestBatcher(
            Limits limits,
            Pace pace,
            Function<Q, ?> subject,
            Function<List<Q>, List<Outcome<A>>> call) {
        this.limits = limits;
        this.pace = pace;
        this.subject = subject;
        this.call = call;
    }

    /**
     * Waits for the answer.
     *
     * @throws DatabaseException also when too many wait or the time is over
     */
    public A ask(Q request) {
        Waiting<Q, A> own = new Waiting<>(request);
        if (caller == own.thread) {
            // Asked by a call: it would wait for itself.
            answer(List.of(own));
        } else if (enqueue(own)) {
            lead(own);
        } else {
            follow(own);
        }
        return switch (own.outcome) {
            case Outcome.Answered<A>(A answer) -> answer;
            case Outcome.Failed<A>(RuntimeException failure) -> throw failure;
            case null -> throw new IllegalStateException("a call gave no outcome");
        };
    }

    /** Requests whose call has not begun. */
    public int waiting() {
        lock.lock();
        try {
            return queue.size();
        } finally {
            lock.unlock();
        }
    }

    /** True when nobody is there to make the next call. */
    private boolean enqueue(Waiting<Q, A> own) {
        lock.lock();
        try {
            if (queue.size() >= limits.waiting()) {
                throw unavailable(
                        "%d queries are waiting for the database".formatted(queue.size()));
            }
            own.watchesClock = queue.isEmpty();
            queue.addLast(own);
            lastArrival = System.nanoTime();
            own.isSerial = countInARow(own.thread, lastArrival) > SERIAL;
            if (gatherer != null && isReady()) {
                LockSupport.unpark(gatherer);
            }
            boolean first = !busy;
            busy = true;
            return first;
        } finally {
            lock.unlock();
        }
    }

    private int countInARow(Thread thread, long now) {
        if (now - periodStart > ROW_INTERVALS * pace.interval().toNanos()) {
            periodStart = now;
            inARowBefore = inARow;
            inARow = new HashMap<>();
        }
        int before = inARow.getOrDefault(thread, inARowBefore.getOrDefault(thread, 0));
        inARow.put(thread, Math.min(before, SERIAL) + 1);
        return before + 1;
    }

    private void follow(Waiting<Q, A> own) {
        long end = System.nanoTime() + limits.timeout().toNanos();
        boolean interrupted = false;
        boolean taken = false;
        while (own.phase == Phase.QUEUED || own.phase == Phase.TAKEN) {
            long left = end - System.nanoTime();
            if (!taken && (interrupted || left <= 0)) {
                if (giveUp(own)) {
                    restore(interrupted);
                    throw unavailable(
                            interrupted
                                    ? "interrupted while waiting for the database"
                                    : "the database was busy for %d s"
                                            .formatted(limits.timeout().toSeconds()));
                }
                taken = true;
            }
            if (taken || !own.watchesClock) {
                // Once it is taken, the timeout of a statement ends it.
                LockSupport.park(this);
            } else {
                LockSupport.parkNanos(this, left);
            }
            interrupted |= Thread.interrupted();
        }
        if (own.phase == Phase.LEADS) {
            lead(own);
        }
        restore(interrupted);
    }

    private static void restore(boolean interrupted) {
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** False when it is too late for that. */
    private boolean giveUp(Waiting<Q, A> own) {
        lock.lock();
        try {
            boolean gone = own.phase == Phase.QUEUED && queue.remove(own);
            passOnClock();
            return gone;
        } finally {
            lock.unlock();
        }
    }

    private void passOnClock() {
        Waiting<Q, A> first = queue.peekFirst();
        if (first != null && !first.watchesClock) {
            first.watchesClock = true;
            LockSupport.unpark(first.thread);
        }
    }

    private void gather() {
        while (true) {
            long left;
            lock.lock();
            try {
                long now = System.nanoTime();
                left = Math.min(gathersUntil - now, lastArrival + pace.lull().toNanos() - now);
                if (left <= 0 || isReady()) {
                    gatherer = null;
                    return;
                }
                gatherer = Thread.currentThread();
            } finally {
                lock.unlock();
            }
            LockSupport.parkNanos(this, left);
        }
    }

    private boolean isReady() {
        return queue.size() >= Math.min(ENOUGH, limits.together())
                || queue.stream().anyMatch(one -> one.isSerial);
    }

    /** Makes one call, in which the own request is the first, and hands on. */
    private void lead(Waiting<Q, A> own) {
        // An interrupt of this thread is not one of the others.
        boolean interrupted = Thread.interrupted();
        gather();
        List<Waiting<Q, A>> taken = take();
        interrupted |= Thread.interrupted();
        caller = own.thread;
        try {
            answer(taken);
        } finally {
            caller = null;
            restore(interrupted);
            gathersUntil = System.nanoTime() + (taken.size() > 1 ? pace.interval().toNanos() : 0);
            handOn();
            for (Waiting<Q, A> one : taken) {
                if (one != own) {
                    one.become(Phase.DONE);
                }
            }
        }
    }

    private void answer(List<Waiting<Q, A>> taken) {
        List<Outcome<A>> outcomes;
        try {
            outcomes = call.apply(taken.stream().map(one -> one.request).toList());
        } catch (RuntimeException e) {
            taken.forEach(one -> one.outcome = new Outcome.Failed<>(e));
            return;
        }
        for (int i = 0; i < taken.size(); i++) {
            taken.get(i).outcome = outcomes.get(i);
        }
    }

    private List<Waiting<Q, A>> take() {
        lock.lock();
        try {
            List<Waiting<Q, A>> taken = new ArrayList<>();
            Set<Object> subjects = new HashSet<>();
            Iterator<Waiting<Q, A>> all = queue.iterator();
            while (all.hasNext() && taken.size() < limits.together()) {
                Waiting<Q, A> next = all.next();
                if (subjects.add(subject.apply(next.request))) {
                    next.phase = Phase.TAKEN;
                    taken.add(next);
                    all.remove();
                }
            }
            passOnClock();
            return taken;
        } finally {
            lock.unlock();
        }
    }

    private void handOn() {
        lock.lock();
        try {
            Waiting<Q, A> next = queue.peekFirst();
            busy = next != null;
            if (next != null) {
                next.become(Phase.LEADS);
            }
        } finally {
            lock.unlock();
        }
    }

    private static DatabaseException unavailable(String message) {
        return new DatabaseException(
                DatabaseException.Kind.CONNECTION, message, new TimeoutException());
    }
}
