package dev.myriarch.platform.auth.api;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.net.ClientKey;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.auth.AuthServices;
import dev.myriarch.platform.auth.Caller;
import dev.myriarch.platform.auth.LoginOutcome;
import dev.myriarch.platform.auth.RequestAuthenticator;
import dev.myriarch.platform.auth.Session;
import dev.myriarch.platform.auth.User;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.ProgramCodeDto;
import dev.myriarch.platform.gen.ProgramCodeRequestDto;
import dev.myriarch.platform.gen.ProgramLoginRequestDto;
import dev.myriarch.platform.gen.ProgramSessionDto;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** Signs in programs such as myrctl through the browser of their user. Thread-safe. */
public final class ProgramHandlers {
    private final AuthServices auth;
    private final SessionStart sessions;

    ProgramHandlers(AuthServices auth, SessionStart sessions) {
        this.auth = auth;
        this.sessions = sessions;
    }

    Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.CREATE_PROGRAM_CODE, this::agree, Operation.PROGRAM_LOGIN, this::login);
    }

    private ApiResponse agree(ApiRequest request) throws IOException {
        Session session =
                request.attribute(Caller.class)
                        .flatMap(Caller::session)
                        .orElseThrow(() ->
                                new MyriarchException(
                                        ErrorCode.BAD_REQUEST,
                                        "a token cannot sign in another program; use a"
                                                + " browser"));
        ProgramCodeRequestDto wanted = ProgramCodeRequestDto.read(request.json());
        return ApiResponse.json(
                new ProgramCodeDto(auth.programs().agree(session, wanted.challenge()).reveal())
                        .toValue());
    }

    private ApiResponse login(ApiRequest request) throws IOException {
        String client = ClientKey.of(request.clientAddress());
        Duration delay = auth.loginDelay(client);
        if (delay.isPositive()) {
            throw AuthProblems.tooMany(delay);
        }
        ProgramLoginRequestDto login = ProgramLoginRequestDto.read(request.json());
        return switch (auth.programs().login(login.code(), login.verifier(), client)) {
            case LoginOutcome.SignedIn(User user, Instant until) ->
                    sessions.beginWithoutCookie(
                            request,
                            user,
                            until,
                            issued ->
                                    ApiResponse.json(
                                            new ProgramSessionDto(
                                                            RequestAuthenticator.bearer(
                                                                    issued.cookie()),
                                                            issued.session().expiresAt())
                                                    .toValue()));
            case LoginOutcome.Refused _ ->
                    throw AuthProblems.unauthorized(
                            "the code is no longer valid; run the login again");
            case LoginOutcome.TooMany(Duration retryAfter) ->
                    throw AuthProblems.tooMany(retryAfter);
        };
    }
}
