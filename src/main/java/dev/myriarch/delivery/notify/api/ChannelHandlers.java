package dev.myriarch.delivery.notify.api;

import dev.myriarch.delivery.notify.ChannelState;
import dev.myriarch.delivery.notify.Notices;
import dev.myriarch.delivery.notify.io.NotificationChannel;
import dev.myriarch.delivery.notify.io.Notifier;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.ActionAcceptedDto;
import dev.myriarch.platform.gen.ChannelInfoDto;
import dev.myriarch.platform.gen.ChannelInfoListDto;
import dev.myriarch.platform.gen.Operation;
import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Lists the notification channels with their delivery state, and sends test messages. Thread-safe.
 */
public final class ChannelHandlers {
    private final Notifier notifier;
    private final ChannelState.Store states;
    private final AuditLog audit;
    private final InstantSource clock;

    public ChannelHandlers(
            Notifier notifier, ChannelState.Store states, AuditLog audit, InstantSource clock) {
        this.notifier = notifier;
        this.states = states;
        this.audit = audit;
        this.clock = clock;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.LIST_NOTIFICATION_CHANNELS,
                _ -> list(),
                Operation.TEST_NOTIFICATION_CHANNEL,
                this::test);
    }

    /** The channels whose last message failed. */
    public List<ChannelInfoDto> failing() {
        return notifier.channels().stream()
                .map(this::channel)
                .filter(channel -> channel.problem().isPresent())
                .toList();
    }

    private ApiResponse list() {
        return ApiResponse.json(
                new ChannelInfoListDto(notifier.channels().stream().map(this::channel).toList())
                        .toValue());
    }

    private ChannelInfoDto channel(NotificationChannel channel) {
        Optional<ChannelState> state = states.find(channel.name());
        return ChannelInfoDto.withName(channel.name())
                .type(channel.form().name().toLowerCase(Locale.ROOT))
                .target(target(channel))
                .events(channel.route().patterns())
                .minSeverity(channel.route().least().text())
                .signed(channel.key().isPresent())
                .lastEvent(state.map(ChannelState::event))
                .lastAt(state.map(ChannelState::at))
                .succeededAt(state.flatMap(ChannelState::succeededAt))
                .failingSince(state.flatMap(ChannelState::failingSince))
                .problem(state.flatMap(ChannelState::problem));
    }

    /** Scheme and host: the rest lets anybody write to the channel. */
    private static String target(NotificationChannel channel) {
        try {
            URI url = URI.create(channel.url().get().reveal());
            return url.getScheme() + "://" + url.getHost();
        } catch (IllegalArgumentException | MyriarchException unreadable) {
            return "unreadable";
        }
    }

    private ApiResponse test(ApiRequest request) {
        String name = request.path("name");
        Principal principal =
                request.attribute(Principal.class)
                        .orElseThrow(() -> new IllegalStateException("nobody is signed in"));
        boolean taken = false;
        Value.Mapping details = Value.emptyMapping();
        try {
            String answer =
                    notifier.test(
                            name, Notices.test(name, principal.displayName(), clock.instant()));
            taken = true;
            return ApiResponse.json(
                    202, new ActionAcceptedDto(true, Optional.of(answer)).toValue());
        } catch (MyriarchException e) {
            details = Value.ofTexts(Map.of("error", String.valueOf(e.getMessage())));
            throw e;
        } finally {
            audit.record(
                    AuditAction.TEST_CHANNEL.event(
                            clock.instant(), principal.reference(), name, taken, details));
        }
    }
}
