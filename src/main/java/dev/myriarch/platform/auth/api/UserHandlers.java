package dev.myriarch.platform.auth.api;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.auth.Caller;
import dev.myriarch.platform.auth.Session;
import dev.myriarch.platform.auth.User;
import dev.myriarch.platform.auth.UserAdministration;
import dev.myriarch.platform.auth.UserEntry;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.SessionDto;
import dev.myriarch.platform.gen.SessionListDto;
import dev.myriarch.platform.gen.UserChangeDto;
import dev.myriarch.platform.gen.UserDto;
import dev.myriarch.platform.gen.UserListDto;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** REST handlers for users and their sessions. Thread-safe. */
public final class UserHandlers {
    private static final String MANAGE = "users:manage";

    private final UserAdministration administration;

    public UserHandlers(UserAdministration administration) {
        this.administration = administration;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.LIST_USERS, _ -> users(),
                Operation.UPDATE_USER, this::update,
                Operation.END_SESSIONS_OF_USER, this::endAll,
                Operation.LIST_SESSIONS, this::sessions,
                Operation.END_SESSION, this::end);
    }

    private ApiResponse users() {
        return ApiResponse.json(
                new UserListDto(administration.list().stream().map(UserHandlers::body).toList())
                        .toValue());
    }

    private ApiResponse update(ApiRequest request) throws IOException {
        UserChangeDto wanted = UserChangeDto.read(request.json());
        boolean isByHand = wanted.role().isPresent() || wanted.fleets().isPresent();
        if (isByHand && wanted.roleSource().isPresent()) {
            throw new MyriarchException(
                    ErrorCode.VALIDATION_FAILED, "send role and fleets, or roleSource, not both");
        }
        UserAdministration.Change change =
                new UserAdministration.Change(
                        wanted.role().flatMap(Role::of),
                        wanted.fleets().map(FleetScopes::read),
                        wanted.roleSource().isPresent(),
                        wanted.disabled());
        return ApiResponse.json(
                body(administration.change(
                                id(request, "user"),
                                change,
                                request.required(Principal.class).reference()))
                        .toValue());
    }

    private ApiResponse endAll(ApiRequest request) {
        administration.endSessions(
                id(request, "user"), request.required(Principal.class).reference());
        return ApiResponse.noContent();
    }

    private ApiResponse sessions(ApiRequest request) {
        Optional<UUID> current =
                request.attribute(Caller.class).flatMap(Caller::session).map(Session::id);
        return ApiResponse.json(
                new SessionListDto(
                                administration
                                        .sessions(owner(request.required(Principal.class)))
                                        .stream()
                                        .map(each -> body(each, current))
                                        .toList())
                        .toValue());
    }

    private ApiResponse end(ApiRequest request) {
        Principal caller = request.required(Principal.class);
        UUID session = id(request, "session");
        if (!administration.endSession(session, owner(caller), caller.reference())) {
            throw unknown("session", session.toString());
        }
        return ApiResponse.noContent();
    }

    /** Whose sessions the caller may see and end; empty: those of all. */
    private static Optional<UUID> owner(Principal caller) {
        return caller.role().permits(MANAGE)
                ? Optional.empty()
                : Optional.of(UUID.fromString(caller.id()));
    }

    private static UUID id(ApiRequest request, String what) {
        return request.uuid("id").orElseThrow(() -> unknown(what, request.path("id")));
    }

    private static MyriarchException unknown(String what, String id) {
        return new MyriarchException(ErrorCode.NOT_FOUND, "there is no " + what + " " + id);
    }

    private static UserDto body(UserEntry entry) {
        User user = entry.user();
        return UserDto.withId(user.id().toString())
                .subject(user.identity().subject())
                .provider(user.identity().provider())
                .email(user.email())
                .name(Optional.of(user.displayName()))
                .role(user.role().text())
                .fleets(FleetScopes.body(user.rights().fleets()))
                .roleSource(entry.roleByHand() ? "manual" : "login")
                .disabled(user.disabled())
                .refused(user.refused())
                .createdAt(entry.createdAt())
                .lastLoginAt(entry.lastLoginAt())
                .sessions(Math.toIntExact(entry.sessions()));
    }

    private static SessionDto body(Session session, Optional<UUID> current) {
        return SessionDto.withId(session.id().toString())
                .userId(session.user().id().toString())
                .userName(session.user().displayName())
                .clientAddress(session.browser().address())
                .userAgent(session.browser().agent())
                .createdAt(session.createdAt())
                .lastUsedAt(session.lastUsedAt())
                .expiresAt(session.expiresAt())
                .current(current.filter(session.id()::equals).isPresent());
    }
}
