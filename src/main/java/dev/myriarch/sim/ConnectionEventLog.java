package dev.myriarch.sim;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Logs connection failures and recoveries, with one line for all agents that have the same one.
 * Thread-safe.
 */
final class ConnectionEventLog {
    private static final Logger LOG = System.getLogger("dev.myriarch.sim");
    private static final Duration QUIET = Duration.ofSeconds(30);

    private final InstantSource clock;
    private final Consumer<String> hopeless;
    private final AtomicBoolean everConnected = new AtomicBoolean();
    private final AtomicBoolean away = new AtomicBoolean();
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, Said> said = new HashMap<>();

    private record Said(Instant at, int unsaid) {}

    /**
     * @param hopeless gets the reason when nobody ever connected and waiting does not help
     */
    ConnectionEventLog(InstantSource clock, Consumer<String> hopeless) {
        this.clock = clock;
        this.hopeless = hopeless;
    }

    /** The server said something; called for each message. */
    void answered() {
        if (!everConnected.get()) {
            everConnected.set(true);
        }
        if (away.get() && away.compareAndSet(true, false)) {
            LOG.log(Level.INFO, "the server is responding again");
        }
    }

    /** What a refused handshake means, and what to do. */
    static String refusal(int status) {
        return switch (status) {
            case 401, 403 ->
                    "the server rejected the enrollment token (%d): put a valid one in MYRIARCH_ENROLLMENT_TOKEN"
                            .formatted(status);
            case 404, 405, 426 ->
                    "no OpAMP endpoint at this URL (%d): the path is usually /v1/opamp"
                            .formatted(status);
            case 429, 503 ->
                    "the server is throttling agents (%d); they will retry when it tells them to"
                            .formatted(status);
            default ->
                    isPage(status)
                            ? "this URL returns a web page (%d), not OpAMP: the path is usually /v1/opamp"
                                    .formatted(status)
                            : "the server is rejecting connections with status " + status;
        };
    }

    /** A right answer to a browser, also one that sends it elsewhere. */
    private static boolean isPage(int status) {
        return status >= 200 && status < 400;
    }

    /** The server answered a handshake with this status. */
    void refused(int status) {
        String problem = refusal(status);
        boolean lasting = isPage(status) || (status >= 400 && status < 500 && status != 429);
        if (lasting && !everConnected.get()) {
            hopeless.accept(problem);
            return;
        }
        say(problem);
    }

    /** Nobody answered. */
    void unreachable(String reason) {
        String cause =
                reason.contains("plaintext connection")
                        ? "this port does not use TLS; use ws:// or http://"
                        : reason;
        // Under overload failures and responses alternate: only a logged failure gets a recovery.
        if (say("the server is not responding; agents will keep retrying: " + cause)) {
            away.set(true);
        }
    }

    void unreadable() {
        say("the server sent a message that is not a valid ServerToAgent protobuf");
    }

    /** False when the same problem was logged a moment ago. */
    private boolean say(String problem) {
        Instant now = clock.instant();
        int others;
        lock.lock();
        try {
            Said last = said.get(problem);
            if (last != null && now.isBefore(last.at().plus(QUIET))) {
                said.put(problem, new Said(last.at(), last.unsaid() + 1));
                return false;
            }
            others = last == null ? 0 : last.unsaid();
            said.put(problem, new Said(now, 0));
        } finally {
            lock.unlock();
        }
        LOG.log(
                Level.WARNING,
                others == 0 ? problem : problem + " (and " + others + " times before)");
        return true;
    }
}
