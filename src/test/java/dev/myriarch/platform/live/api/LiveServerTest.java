package dev.myriarch.platform.live.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.http.rest.ApiFilter;
import dev.myriarch.platform.auth.Caller;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.live.LiveHub;
import dev.myriarch.platform.system.api.QueryCheck;
import dev.myriarch.testing.ApiServer;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.Scopes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LiveServerTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private static final AgentId OWN = new AgentId(new UUID(0, 1));
    private static final AtomicInteger LOOKS = new AtomicInteger();
    private static final LiveHandlers.Fleets FLEETS =
            new LiveHandlers.Fleets(
                    agent -> {
                        LOOKS.incrementAndGet();
                        return Optional.of(agent.equals(OWN) ? "own" : "other");
                    },
                    _ -> Optional.of("other"));

    private final DirectBus bus = new DirectBus();
    private final AtomicBoolean valid = new AtomicBoolean(true);
    private LiveHub hub = new LiveHub(bus, InstantSource.system(), new LiveHub.Limits(1, 1));
    private Rights rights = Rights.everywhere(Role.VIEWER);
    private ApiServer server;

    @BeforeEach
    void start() throws IOException {
        ApiFilter signedIn =
                (request, next) -> {
                    request.attribute(
                            Caller.class,
                            new Caller(
                                    new Principal("user:1", "Alice", rights),
                                    Optional.empty(),
                                    valid::get));
                    return next.handle(request);
                };
        server =
                ApiServer.start(
                        new LiveHandlers(hub, FLEETS, InstantSource.system(), Duration.ofMillis(50))
                                .handlers(),
                        List.of(signedIn, new QueryCheck()));
    }

    @AfterEach
    void stop() {
        hub.close();
        server.close();
    }

    @Test
    void eventsArriveAndPingsKeepTheConnectionOpen() throws Exception {
        HttpResponse<InputStream> response = open();
        try (BufferedReader lines = lines(response)) {
            awaitClients(1);

            bus.publish(new BusEvent.AgentStateChanged(List.of(new AgentId(new UUID(0, 1)))));

            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(response.headers().firstValue("Content-Type"))
                    .hasValueSatisfying(type -> assertThat(type).startsWith("text/event-stream"));
            assertThat(response.headers().firstValue("Cache-Control")).contains("no-cache");
            assertThat(response.headers().firstValue("X-Accel-Buffering")).contains("no");
            assertThat(until(lines, "event: agent.updated")).isTrue();
            assertThat(lines.readLine())
                    .isEqualTo("data: {\"id\":\"00000000-0000-0000-0000-000000000001\"}");
            assertThat(until(lines, ": ping")).isTrue();
        }
        awaitClients(0);
    }

    @Test
    void whoIsLimitedHearsOfOwnFleetsAlone() throws Exception {
        rights = new Rights(Role.VIEWER, Scopes.only(Set.of("own")));
        try (BufferedReader lines = lines(open())) {
            awaitClients(1);

            bus.publish(new BusEvent.AgentStateChanged(List.of(new AgentId(new UUID(0, 2)), OWN)));
            bus.publish(new BusEvent.RolloutChanged(new UUID(0, 3)));
            bus.publish(new BusEvent.FleetVersionChanged("other"));
            bus.publish(new BusEvent.FleetVersionChanged("own"));

            List<String> heard = new ArrayList<>();
            while (!heard.contains("data: {\"name\":\"own\"}")) {
                heard.add(lines.readLine());
            }
            assertThat(heard)
                    .contains("data: {\"id\":\"%s\"}".formatted(OWN))
                    .noneMatch(line -> line.contains("other") || line.contains("000000000002"))
                    .noneMatch(line -> line.contains("rollout"));
        }
        awaitClients(0);
    }

    /** Or a busy fleet and some open browsers would keep the database busy. */
    @Test
    void theFleetOfAnEventIsLookedUpOnceForAll() throws Exception {
        hub.close();
        server.close();
        hub = new LiveHub(bus, InstantSource.system(), new LiveHub.Limits(3, 3));
        rights = new Rights(Role.VIEWER, Scopes.only(Set.of("own")));
        start();
        LOOKS.set(0);
        try (BufferedReader one = lines(open());
                BufferedReader two = lines(open());
                BufferedReader three = lines(open())) {
            awaitClients(3);

            bus.publish(new BusEvent.AgentStateChanged(List.of(OWN)));

            for (BufferedReader client : List.of(one, two, three)) {
                assertThat(until(client, "event: agent.updated")).isTrue();
            }
            assertThat(LOOKS).hasValue(1);
        }
        awaitClients(0);
    }

    @Test
    void aClientHearsOfItsTopicsAndIdsAlone() throws Exception {
        try (BufferedReader lines = lines(open("?topics=agent&topics=audit&ids=" + OWN))) {
            awaitClients(1);

            bus.publish(new BusEvent.AuditLogGrew());
            bus.publish(new BusEvent.FleetVersionChanged("own"));
            bus.publish(new BusEvent.AgentStateChanged(List.of(new AgentId(new UUID(0, 2)), OWN)));

            List<String> heard = new ArrayList<>();
            while (!heard.contains("event: agent.updated")) {
                heard.add(lines.readLine());
            }
            assertThat(lines.readLine()).isEqualTo("data: {\"id\":\"%s\"}".formatted(OWN));
            assertThat(heard)
                    .as("a viewer may not know of the audit log")
                    .noneMatch(line -> line.contains("audit") || line.contains("fleet"));
        }
        awaitClients(0);
    }

    /** As many as a replica takes, each on a connection of its own. */
    @Test
    void aThousandClientsHearOfEachChange() throws Exception {
        hub.close();
        server.close();
        hub = new LiveHub(bus, InstantSource.system(), new LiveHub.Limits(1_000, 1_000));
        start();
        List<Socket> clients = new ArrayList<>();
        try {
            URI address = server.request("/events/stream?topics=fleet").build().uri();
            for (int client = 0; client < 1_000; client++) {
                Socket socket = new Socket();
                clients.add(socket);
                // One address has fewer places than that.
                socket.bind(new InetSocketAddress("127.0.0." + (2 + client % 8), 0));
                socket.connect(new InetSocketAddress(address.getHost(), address.getPort()));
                socket.getOutputStream()
                        .write(
                                "GET %s?%s HTTP/1.1\r\nHost: localhost\r\n\r\n"
                                        .formatted(address.getPath(), address.getQuery())
                                        .getBytes(StandardCharsets.US_ASCII));
            }
            awaitClients(1_000);

            bus.publish(new BusEvent.FleetVersionChanged("own"));

            int heard = 0;
            for (Socket socket : clients) {
                socket.setSoTimeout(Math.toIntExact(LIMIT.toMillis()));
                heard += until(lines(socket.getInputStream()), "data: {\"name\":\"own\"}") ? 1 : 0;
            }
            assertThat(heard).isEqualTo(1_000);
        } finally {
            for (Socket socket : clients) {
                socket.close();
            }
        }
        awaitClients(0);
    }

    @Test
    void aRevokedCredentialEndsTheStream() throws Exception {
        try (BufferedReader lines = lines(open())) {
            awaitClients(1);

            valid.set(false);

            assertThat(until(lines, "never sent")).isFalse();
        }
        awaitClients(0);
    }

    @Test
    void theEndOfTheHubEndsTheStream() throws Exception {
        try (BufferedReader lines = lines(open())) {
            awaitClients(1);

            hub.close();

            assertThat(until(lines, "never sent")).isFalse();
        }
    }

    @Test
    void oneClientTooManyIsUnavailable() throws Exception {
        try (BufferedReader lines = lines(open())) {
            awaitClients(1);

            HttpResponse<String> second = server.get("/events/stream");

            assertThat(second.statusCode()).isEqualTo(503);
            assertThat(second.body()).contains("too many live streams");
            assertThat(until(lines, ": ping")).isTrue();
        }
    }

    private HttpResponse<InputStream> open() throws Exception {
        return open("");
    }

    private HttpResponse<InputStream> open(String query) throws Exception {
        return server.client()
                .send(
                        server.request("/events/stream" + query).build(),
                        HttpResponse.BodyHandlers.ofInputStream());
    }

    private static BufferedReader lines(HttpResponse<InputStream> response) {
        return lines(response.body());
    }

    private static BufferedReader lines(InputStream body) {
        return new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
    }

    /** Reads until a line; false at the end of the stream. */
    private static boolean until(BufferedReader lines, String wanted) throws IOException {
        String line = lines.readLine();
        while (line != null && !line.equals(wanted)) {
            line = lines.readLine();
        }
        return line != null;
    }

    private void awaitClients(int count) {
        Await.until(count + " clients", LIMIT, () -> hub.clients() == count);
    }
}
