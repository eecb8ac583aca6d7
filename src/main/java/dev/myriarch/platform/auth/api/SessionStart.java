package dev.myriarch.platform.auth.api;

import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.auth.Browser;
import dev.myriarch.platform.auth.Sessions;
import dev.myriarch.platform.auth.User;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import java.time.Instant;
import java.util.function.Function;

/** Begins the session of somebody who signed in. Thread-safe. */
final class SessionStart {
    private final Sessions sessions;
    private final EventBus bus;
    private final LoginAudit audit;
    private final SessionCookie cookie;

    SessionStart(Sessions sessions, EventBus bus, LoginAudit audit, SessionCookie cookie) {
        this.sessions = sessions;
        this.bus = bus;
        this.audit = audit;
        this.cookie = cookie;
    }

    /**
     * @param method how the user signed in
     * @param idToken of the identity provider; empty: there is none
     * @param answer to the browser, which gets the cookies as well
     */
    ApiResponse begin(
            ApiRequest request,
            User user,
            String method,
            String idToken,
            Function<Sessions.Issued, ApiResponse> answer) {
        Sessions.Issued issued = issue(request, user, method, idToken);
        // The browser forgets the session that it had, so nobody else shall go on with it.
        if (cookie.of(request).map(sessions::end).orElse(false)) {
            bus.publish(new BusEvent.CredentialsChanged());
        }
        return cookie.begin(answer.apply(issued), issued.cookie(), issued.session().csrfToken());
    }

    /**
     * As {@link #begin}, for a program: the answer has what it needs.
     *
     * @param until when the session ends at the latest
     */
    ApiResponse beginWithoutCookie(
            ApiRequest request,
            User user,
            Instant until,
            Function<Sessions.Issued, ApiResponse> answer) {
        Sessions.Issued issued = sessions.issueUntil(until, user, browser(request));
        audit.signedIn(user.principal(), "program", request);
        return answer.apply(issued);
    }

    private Sessions.Issued issue(ApiRequest request, User user, String method, String idToken) {
        Sessions.Issued issued = sessions.issue(user, browser(request), idToken);
        audit.signedIn(user.principal(), method, request);
        return issued;
    }

    private static Browser browser(ApiRequest request) {
        return new Browser(
                request.clientAddress().getHostAddress(), request.header("User-Agent").orElse(""));
    }
}
