package dev.myriarch.sim.connection;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLContext;

/**
 * OpAMP over plain HTTP: each message is a request, and what the server says is its answer (OpAMP
 * specification, "Plain HTTP Transport"). There is no connection, so dialing asks nobody: the first
 * message shows whether the server lets the agent in.
 */
final class HttpDialer implements SimConnection.Dialer {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final HttpClient client;
    private final HttpRequest.Builder request;
    private final Set<Line> open = ConcurrentHashMap.newKeySet();

    /**
     * @param server http or https
     * @param headers sent with each message
     */
    HttpDialer(URI server, Map<String, String> headers, SSLContext tls) {
        client =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .sslContext(tls)
                        .connectTimeout(PATIENCE)
                        .build();
        request =
                HttpRequest.newBuilder(server)
                        .timeout(PATIENCE)
                        .header("Content-Type", "application/x-protobuf");
        headers.forEach(request::header);
    }

    @Override
    public SimConnection.Attempt dial(SimConnection.Listener listener) {
        Line line = new Line(listener);
        open.add(line);
        return new SimConnection.Attempt.Opened(line);
    }

    @Override
    public void close(Duration limit) {
        // The client takes no request after its shutdown began, and an agent's last word may still
        // wait for the answer to the one before.
        CompletableFuture<?>[] ends =
                open.stream().map(line -> line.ended).toArray(CompletableFuture[]::new);
        CompletableFuture.allOf(ends)
                .completeOnTimeout(null, limit.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        client.shutdownNow();
    }

    /** The messages of one agent, one after the other. */
    private final class Line implements SimConnection {
        private final SimConnection.Listener listener;
        private final CompletableFuture<Void> ended = new CompletableFuture<>();
        private final ReentrantLock lock = new ReentrantLock();

        // Guarded by the lock.
        private CompletableFuture<Void> latest = CompletableFuture.completedFuture(null);
        private boolean over;

        Line(SimConnection.Listener listener) {
            this.listener = listener;
        }

        @Override
        public void send(byte[] message) throws IOException {
            lock.lock();
            try {
                if (over) {
                    throw new IOException("the agent has disconnected");
                }
                latest = latest.thenCompose(_ -> post(message));
            } finally {
                lock.unlock();
            }
        }

        private CompletableFuture<Void> post(byte[] message) {
            HttpRequest post =
                    request.copy().POST(HttpRequest.BodyPublishers.ofByteArray(message)).build();
            return client.sendAsync(post, HttpResponse.BodyHandlers.ofByteArray())
                    .handle((answer, failure) -> {
                        if (failure != null) {
                            end(new SimConnection.Attempt.Failed(reason(failure)));
                        } else if (answer.statusCode() == 200) {
                            listener.received(answer.body(), 0);
                        } else {
                            end(
                                    new SimConnection.Attempt.Refused(
                                            answer.statusCode(), retryAfter(answer)));
                        }
                        return null;
                    });
        }

        private static String reason(Throwable failure) {
            Throwable cause = Optional.ofNullable(failure.getCause()).orElse(failure);
            return Optional.ofNullable(cause.getMessage()).orElse(cause.getClass().getSimpleName());
        }

        private static Optional<Duration> retryAfter(HttpResponse<?> answer) {
            return answer.headers()
                    .firstValue("Retry-After")
                    .filter(text -> text.matches("\\d{1,6}"))
                    .map(text -> Duration.ofSeconds(Long.parseLong(text)));
        }

        private void end(SimConnection.Attempt.Futile outcome) {
            if (endsNow()) {
                listener.futile(outcome);
            }
        }

        /** True for the first call only. */
        private boolean endsNow() {
            lock.lock();
            try {
                boolean first = !over;
                over = true;
                return first;
            } finally {
                lock.unlock();
                open.remove(this);
                ended.complete(null);
            }
        }

        @Override
        public void close() {
            lock.lock();
            try {
                latest = latest.thenRun(this::cut);
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void cut() {
            if (endsNow()) {
                listener.lost("ended");
            }
        }
    }
}
