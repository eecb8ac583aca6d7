package dev.myriarch.auth.api;

import dev.myriarch.auth.AuthServices;
import dev.myriarch.auth.Caller;
import dev.myriarch.auth.LoginOutcome;
import dev.myriarch.auth.RequestAuthenticator;
import dev.myriarch.auth.Session;
import dev.myriarch.auth.User;
import dev.myriarch.base.ErrorCode;
import dev.myriarch.base.MyriarchException;
import dev.myriarch.gen.Operation;
import dev.myriarch.gen.ProgramCodeDto;
import dev.myriarch.gen.ProgramCodeRequestDto;
import dev.myriarch.gen.ProgramLoginRequestDto;
import dev.myriarch.gen.ProgramSessionDto;
import dev.myriarch.http.ApiHandler;
import dev.myriarch.http.ApiRequest;
import dev.myriarch.http.ApiResponse;
import dev.myriarch.http.ClientKey;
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
