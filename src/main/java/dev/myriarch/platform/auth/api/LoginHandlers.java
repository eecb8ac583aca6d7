package dev.myriarch.platform.auth.api;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.http.net.ClientKey;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.auth.AuthServices;
import dev.myriarch.platform.auth.LoginOutcome;
import dev.myriarch.platform.auth.User;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.gen.BootstrapLoginRequestDto;
import dev.myriarch.platform.gen.DevLoginRequestDto;
import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Sign-in without an identity provider. Thread-safe. */
public final class LoginHandlers {
    private final AuthServices auth;
    private final LoginAudit audit;
    private final SessionStart sessions;

    /**
     * @param cookieSecure whether browsers send the session cookie over https only
     */
    public LoginHandlers(
            AuthServices auth,
            EventBus bus,
            AuditLog log,
            InstantSource clock,
            boolean cookieSecure) {
        this.auth = auth;
        audit = new LoginAudit(log, clock);
        sessions = new SessionStart(auth.sessions(), bus, audit, new SessionCookie(cookieSecure));
    }

    public Map<Operation, ApiHandler> handlers() {
        Map<Operation, ApiHandler> handlers =
                new HashMap<>(new ProgramHandlers(auth, sessions).handlers());
        handlers.put(Operation.DEV_LOGIN, this::devLogin);
        handlers.put(Operation.BOOTSTRAP_LOGIN, this::bootstrapLogin);
        return handlers;
    }

    private ApiResponse devLogin(ApiRequest request) throws IOException {
        requireOffer(auth.development().isOffered(), "development accounts");
        String client = admitted(request);
        DevLoginRequestDto login = DevLoginRequestDto.read(request.json());
        return answer(
                auth.development().login(login.username(), login.password(), client),
                login.username(),
                "dev",
                request);
    }

    private ApiResponse bootstrapLogin(ApiRequest request) throws IOException {
        requireOffer(
                auth.bootstrap().takesPassword() || auth.bootstrap().takesToken(),
                "a bootstrap administrator");
        String client = admitted(request);
        BootstrapLoginRequestDto login = BootstrapLoginRequestDto.read(request.json());
        if (login.token().isPresent()) {
            requireOffer(auth.bootstrap().takesToken(), "an unused one-time sign-in token");
            return answer(
                    auth.bootstrap().withToken(login.token().get(), client),
                    "",
                    "bootstrap_token",
                    request);
        }
        requireOffer(auth.bootstrap().takesPassword(), "an administrator with a password");
        String username = required(login.username(), "username");
        Secret password = required(login.password(), "password");
        return answer(
                auth.bootstrap().withPassword(username, password, client),
                username,
                "bootstrap",
                request);
    }

    private static void requireOffer(boolean offered, String what) {
        if (!offered) {
            throw new MyriarchException(ErrorCode.NOT_FOUND, "this server does not have " + what);
        }
    }

    private static <T> T required(Optional<T> field, String name) {
        return field.orElseThrow(() ->
                new MyriarchException(
                        ErrorCode.BAD_REQUEST,
                        "field " + name + " is missing; send username and password, or token"));
    }

    /** The key of the client, if it may try; nobody reads the body of one that has to wait. */
    private String admitted(ApiRequest request) {
        requireJson(request);
        String client = ClientKey.of(request.clientAddress());
        Duration delay = auth.loginDelay(client);
        if (delay.isPositive()) {
            throw AuthProblems.tooMany(delay);
        }
        return client;
    }

    /** A form of a foreign site cannot send this type, so nobody is signed in from outside. */
    private static void requireJson(ApiRequest request) {
        String type = request.header("Content-Type").orElse("").toLowerCase(Locale.ROOT);
        if (!type.equals("application/json") && !type.startsWith("application/json;")) {
            throw new MyriarchException(
                    ErrorCode.UNSUPPORTED_MEDIA_TYPE, "send the body as application/json");
        }
    }

    private ApiResponse answer(
            LoginOutcome outcome, String name, String method, ApiRequest request) {
        return switch (outcome) {
            case LoginOutcome.SignedIn(User user, _) ->
                    sessions.begin(
                            request,
                            user,
                            method,
                            "",
                            issued -> Me.of(user.principal(), Optional.of(issued.session())));
            case LoginOutcome.Refused _ -> {
                audit.refused(name, method, "", request);
                throw AuthProblems.unauthorized("wrong username, password or token");
            }
            case LoginOutcome.TooMany(Duration retryAfter) ->
                    throw AuthProblems.tooMany(retryAfter);
        };
    }
}
