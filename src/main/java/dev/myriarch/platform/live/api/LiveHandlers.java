package dev.myriarch.platform.live.api;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.SseWriter;
import dev.myriarch.platform.auth.Caller;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import dev.myriarch.platform.live.LiveClient;
import dev.myriarch.platform.live.LiveEvent;
import dev.myriarch.platform.live.LiveHub;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** The stream of live events. Thread-safe. */
public final class LiveHandlers {
    /** Proxies close what is silent for a minute. */
    private static final Duration PING = Duration.ofSeconds(15);

    private final LiveHub hub;
    private final InstantSource clock;
    private final Duration ping;
    private final FleetsOfEvents fleets;

    /** Tells to which fleet something belongs; empty: to none, or it is gone. */
    public record Fleets(
            Function<AgentId, Optional<String>> ofAgent,
            Function<UUID, Optional<String>> ofRollout) {}

    public LiveHandlers(LiveHub hub, Fleets fleets, InstantSource clock) {
        this(hub, fleets, clock, PING);
    }

    LiveHandlers(LiveHub hub, Fleets fleets, InstantSource clock, Duration ping) {
        this.fleets = new FleetsOfEvents(fleets);
        this.hub = hub;
        this.clock = clock;
        this.ping = ping;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(Operation.STREAM_EVENTS, this::stream);
    }

    private ApiResponse stream(ApiRequest request) {
        Caller caller = request.required(Caller.class);
        String owner = caller.principal().reference();
        if (!hub.accepts(owner)) {
            throw new MyriarchException(
                    ErrorCode.UNAVAILABLE,
                    "too many live streams are open, or the server is stopping; close some or try"
                            + " again");
        }
        EventFilter filter =
                EventFilter.of(caller.principal().role(), request.required(Query.class));
        Optional<String> lastEvent = request.header("Last-Event-ID");
        // Connects inside the body, so that a response that is never sent takes no client slot.
        return new ApiResponse.EventStream(
                events -> {
                    Optional<LiveClient> connected = hub.connect(owner, lastEvent);
                    if (connected.isPresent()) {
                        run(connected.get(), caller, filter, events);
                    }
                },
                Map.of());
    }

    private void run(LiveClient connected, Caller caller, EventFilter filter, SseWriter events)
            throws IOException {
        try (LiveClient client = connected) {
            events.comment("connected");
            listen(client, caller, filter, events);
        }
    }

    /**
     * Passes events on until the client is gone, the hub ends or the credential does. That is asked
     * with every ping, also between many events.
     */
    private void listen(LiveClient client, Caller caller, EventFilter filter, SseWriter events)
            throws IOException {
        Instant pingAt = clock.instant().plus(ping);
        LiveClient.Next next = client.next(ping);
        while (!(next instanceof LiveClient.Next.Ended)) {
            if (next instanceof LiveClient.Next.Event(String id, LiveEvent event)
                    && filter.include(event)
                    && mayHear(caller.principal().fleets(), id, event.about())) {
                events.event(id, event.name(), event.data());
            }
            boolean recheck = next instanceof LiveClient.Next.Recheck;
            boolean due = !clock.instant().isBefore(pingAt);
            if ((recheck || due) && !caller.stillValid().getAsBoolean()) {
                return;
            }
            if (due) {
                events.comment("ping");
                pingAt = clock.instant().plus(ping);
            }
            next = client.next(Duration.between(clock.instant(), pingAt));
        }
    }

    private boolean mayHear(FleetScope scope, String id, LiveEvent.About about) {
        return scope.seesAll()
                || about instanceof LiveEvent.About.Everybody
                || fleets.of(id, about).filter(scope::sees).isPresent();
    }
}
