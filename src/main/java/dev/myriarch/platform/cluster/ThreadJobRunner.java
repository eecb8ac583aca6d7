package dev.myriarch.platform.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Runs jobs, each on a virtual thread of its own, and joins them at its end. Thread-safe.
 *
 * <p>Jobs of the leader run only while this replica leads; when it stops to lead, a running one is
 * interrupted.
 */
public final class ThreadJobRunner implements JobRunner {
    /** Shutdown timeout of a running job, both before and after it is interrupted. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final Leadership leadership;
    private final Observer observer;
    private final Backoff backoff;
    private final Duration grace;
    private final ReentrantLock lock = new ReentrantLock();
    private final List<JobLoop> loops = new ArrayList<>();
    private boolean closed;

    public ThreadJobRunner(Leadership leadership, Observer observer) {
        this(leadership, observer, Backoff.DEFAULT, GRACE);
    }

    ThreadJobRunner(Leadership leadership, Observer observer, Backoff backoff, Duration grace) {
        this.leadership = leadership;
        this.observer = observer;
        this.backoff = backoff;
        this.grace = grace;
        leadership.onChange(this::leadershipChanged);
    }

    @Override
    public Started start(Job job) {
        lock.lock();
        try {
            if (closed) {
                throw new IllegalStateException("the runner is closed");
            }
            JobLoop loop = new JobLoop(job, leadership, observer, backoff);
            loops.add(loop);
            return loop;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void retryFailed() {
        lock.lock();
        try {
            loops.forEach(JobLoop::retry);
        } finally {
            lock.unlock();
        }
    }

    private void leadershipChanged() {
        lock.lock();
        try {
            loops.forEach(JobLoop::leadershipChanged);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Stops every job and waits for its end: for the grace, and as long again after an interrupt.
     * No job keeps the process from ending.
     */
    @Override
    public void close() {
        List<JobLoop> stopping;
        lock.lock();
        try {
            closed = true;
            stopping = List.copyOf(loops);
            loops.clear();
        } finally {
            lock.unlock();
        }
        stopping.forEach(JobLoop::stop);
        List<JobLoop> running = stillRunning(stopping);
        running.forEach(JobLoop::interrupt);
        stillRunning(running).forEach(JobLoop::leave);
    }

    private List<JobLoop> stillRunning(List<JobLoop> loops) {
        long deadline = System.nanoTime() + grace.toNanos();
        return loops.stream().filter(loop -> !loop.join(deadline)).toList();
    }
}
