package dev.myriarch.delivery.notify.io;

import dev.myriarch.delivery.notify.ChannelState;
import dev.myriarch.delivery.notify.MessageBodies;
import dev.myriarch.delivery.notify.Notification;
import dev.myriarch.delivery.notify.NotificationEvent;
import dev.myriarch.delivery.notify.io.ChannelSender.Result;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.outbound.HttpCaller;
import dev.myriarch.platform.cluster.KeyValueStore;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/**
 * Sends notifications to the channels that want them, each in its own time. What was sent is marked
 * for all replicas, so that two leaders in a row do not say the same. Thread-safe.
 */
public final class Notifier implements AutoCloseable {
    private static final Logger LOG = System.getLogger("dev.myriarch.notify");
    private static final int ATTEMPTS = 3;

    /** A replica that ends while it sends is followed by another one after this time. */
    private static final Duration CLAIM = Duration.ofMinutes(2);

    private static final Duration MEMORY = Duration.ofDays(7);

    /** A message that a receiver still throttles after this time has failed. */
    private static final Duration MAX_THROTTLED = Duration.ofHours(1);

    private static final Duration END = Duration.ofSeconds(5);

    /** More than this at once would be a flood that nobody reads. */
    private static final int MOST_AT_ONCE = 200;

    private final List<NotificationChannel> channels;
    private final ChannelSender sender;
    private final KeyValueStore marks;
    private final UnaryOperator<String> redaction;
    private final ChannelState.Store states;
    private final InstantSource clock;
    private final Patience patience;
    private final Observer observer;
    private final Map<String, ChannelPacer> pacers = new ConcurrentHashMap<>();

    /** Marks of the messages being sent; a throttled one outlasts its claim. */
    private final Set<String> inFlight = ConcurrentHashMap.newKeySet();

    private final Semaphore room = new Semaphore(MOST_AT_ONCE);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** Hears what came of each message, for metrics. */
    @FunctionalInterface
    public interface Observer {
        void sent(String channel, boolean succeeded);
    }

    /**
     * How long a receiver may take.
     *
     * @param limit of one attempt
     * @param pause before the second attempt; the next one is five times as long
     * @param chatSpacing between messages to Slack or Teams; Slack allows one a second
     */
    public record Patience(Duration limit, Duration pause, Duration chatSpacing) {
        public static final Patience DEFAULT =
                new Patience(Duration.ofSeconds(10), Duration.ofSeconds(2), Duration.ofSeconds(1));
    }

    /**
     * The stores of the notifier.
     *
     * @param marks of what was sent
     * @param redaction removes the known secrets from a text
     */
    public record Memory(
            KeyValueStore marks, ChannelState.Store states, UnaryOperator<String> redaction) {}

    public Notifier(
            List<NotificationChannel> channels,
            HttpCaller http,
            URI publicUrl,
            Memory memory,
            InstantSource clock,
            Patience patience,
            Observer observer) {
        this.channels = List.copyOf(channels);
        this.sender = new ChannelSender(http, publicUrl, patience.limit(), clock);
        this.marks = memory.marks();
        this.redaction = memory.redaction();
        this.states = memory.states();
        this.clock = clock;
        this.patience = patience;
        this.observer = observer;
    }

    public boolean hasChannelFor(NotificationEvent event) {
        return channels.stream().anyMatch(channel -> channel.takes(event));
    }

    /** Whether this replica is sending that notification, so that {@link #send} would ignore it. */
    public boolean isSending(NotificationEvent event, String key) {
        return inFlight.contains(mark(event, key));
    }

    /** Sends it soon, unless it was sent already; returns at once. */
    public void send(Notification notification) {
        send(notification, () -> {});
    }

    /**
     * The same for what is stored until then.
     *
     * @param over called when nobody has to say it any more; not when this replica stops before it
     *     was taken, or leaves it to another one
     */
    public void send(Notification notification, Runnable over) {
        List<NotificationChannel> wanting =
                channels.stream().filter(channel -> channel.takes(notification.event())).toList();
        if (wanting.isEmpty()) {
            over.run();
            return;
        }
        String mark = mark(notification);
        if (threads.isShutdown() || !inFlight.add(mark)) {
            return;
        }
        if (!room.tryAcquire()) {
            inFlight.remove(mark);
            LOG.log(
                    Level.WARNING,
                    "not sent yet, because {0} others are in flight: {1}",
                    MOST_AT_ONCE,
                    notification.title());
            return;
        }
        threads.execute(() -> {
            try {
                if (sendOnce(notification.redacted(redaction), wanting)) {
                    over.run();
                }
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "a notification was not sent", e);
            } finally {
                inFlight.remove(mark);
                room.release();
            }
        });
    }

    /** Whether it was said, now or before, or all attempts failed. */
    private boolean sendOnce(Notification notification, List<NotificationChannel> wanting) {
        String mark = mark(notification);
        if (marks.find("notify/sent/" + mark).isPresent()) {
            return true;
        }
        if (!marks.putIfAbsent("notify/claim/" + mark, new byte[0], CLAIM)) {
            return false;
        }
        AtomicInteger accepted = new AtomicInteger();
        try (ExecutorService each = Executors.newVirtualThreadPerTaskExecutor()) {
            wanting.forEach(channel ->
                    each.execute(() -> {
                        if (deliver(channel, notification)) {
                            accepted.incrementAndGet();
                        }
                    }));
        }
        if (threads.isShutdown()
                && accepted.get() < wanting.size()
                && Thread.currentThread().isInterrupted()) {
            // The next leader sends it to the channels that were still waiting.
            return false;
        }
        // Not marked as sent if delivery failed: it is sent again when the trouble is next seen.
        if (accepted.get() > 0) {
            marks.putIfAbsent("notify/sent/" + mark, new byte[0], MEMORY);
        }
        return accepted.get() > 0 || !threads.isShutdown();
    }

    private static String mark(Notification notification) {
        return mark(notification.event(), notification.key());
    }

    private static String mark(NotificationEvent event, String key) {
        return Sha256.hex(event.text() + " " + key);
    }

    /** What this was about is over: when it comes again, it is sent again. */
    public void forget(Notification notification) {
        marks.delete("notify/sent/" + mark(notification));
        marks.delete("notify/claim/" + mark(notification));
        channels.forEach(channel -> marks.delete(channelMark(channel, notification)));
    }

    private static String channelMark(NotificationChannel channel, Notification notification) {
        return "notify/accepted/%s/%s".formatted(mark(notification), channel.name());
    }

    /** Whether the receiver accepted it, now or from an earlier leader. */
    private boolean deliver(NotificationChannel channel, Notification notification) {
        if (marks.find(channelMark(channel, notification)).isPresent()) {
            return true;
        }
        Result result;
        try {
            result = sendWithRetries(channel, notification);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        if (result instanceof Result.Taken) {
            marks.putIfAbsent(channelMark(channel, notification), new byte[0], MEMORY);
        }
        note(channel, notification, result);
        return result instanceof Result.Taken;
    }

    /** Throttled requests do not count as attempts. */
    private Result sendWithRetries(NotificationChannel channel, Notification notification)
            throws InterruptedException {
        ChannelPacer pacer =
                pacers.computeIfAbsent(
                        channel.name(),
                        _ ->
                                new ChannelPacer(
                                        channel.form() == MessageBodies.Form.WEBHOOK
                                                ? Duration.ZERO
                                                : patience.chatSpacing()));
        long deadline = System.nanoTime() + MAX_THROTTLED.toNanos();
        Duration backoff = patience.pause();
        for (int failures = 0; ; ) {
            pacer.acquire();
            Result result = sender.send(channel, notification);
            if (result instanceof Result.Throttled(_, Optional<Duration> retryAfter)) {
                Duration delay =
                        retryAfter
                                .filter(Duration::isPositive)
                                .orElse(patience.pause().multipliedBy(5));
                if (System.nanoTime() + delay.toNanos() - deadline > 0) {
                    return result;
                }
                pacer.delay(delay);
            } else if (result instanceof Result.Failed failed
                    && !failed.isFinal()
                    && ++failures < ATTEMPTS) {
                Thread.sleep(backoff);
                backoff = backoff.multipliedBy(5);
            } else {
                return result;
            }
        }
    }

    private void note(NotificationChannel channel, Notification notification, Result result) {
        Optional<String> problem =
                switch (result) {
                    case Result.Taken _ -> Optional.empty();
                    case Result.Failed(String reason, _) -> Optional.of(reason);
                    case Result.Throttled(String reason, _) -> Optional.of(reason);
                };
        observer.sent(channel.name(), problem.isEmpty());
        problem.ifPresent(reason ->
                LOG.log(
                        Level.WARNING,
                        "the channel {0} did not accept \"{1}\": {2}",
                        channel.name(),
                        notification.title(),
                        reason));
        states.save(
                channel.name(),
                ChannelState.after(
                        states.find(channel.name()),
                        notification.event(),
                        problem,
                        clock.instant()));
    }

    /**
     * Sends to one channel, whatever it wants to hear, and waits for the answer.
     *
     * @return what the receiver said
     * @throws MyriarchException when there is no such channel, or when it did not take the message
     */
    public String test(String name, Notification notification) {
        NotificationChannel channel =
                channels.stream()
                        .filter(each -> each.name().equals(name))
                        .findFirst()
                        .orElseThrow(() ->
                                new MyriarchException(
                                        ErrorCode.NOT_FOUND,
                                        "the settings have no channel " + name));
        Result result = sender.send(channel, notification);
        note(channel, notification, result);
        return switch (result) {
            case Result.Taken(String answer) -> answer;
            case Result.Failed(String reason, _) ->
                    throw new MyriarchException(ErrorCode.UNAVAILABLE, reason);
            case Result.Throttled(String reason, _) ->
                    throw new MyriarchException(ErrorCode.UNAVAILABLE, reason);
        };
    }

    public List<NotificationChannel> channels() {
        return channels;
    }

    /** Lets what is on its way arrive, for a few seconds. */
    @Override
    public void close() {
        threads.shutdown();
        try {
            if (!threads.awaitTermination(END.toMillis(), TimeUnit.MILLISECONDS)) {
                threads.shutdownNow();
            }
        } catch (InterruptedException e) {
            threads.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
