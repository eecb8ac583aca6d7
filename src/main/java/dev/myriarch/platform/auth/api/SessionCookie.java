package dev.myriarch.platform.auth.api;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import java.util.Optional;

/**
 * The cookies of a browser session. They live as long as the browser; the server ends the session
 * earlier. The first one is the session and out of reach for scripts; the second one holds the CSRF
 * token, which scripts of our pages send back in a header.
 *
 * @param secure whether browsers send them over https only. Then the name of the first one has the
 *     prefix for which browsers take no cookie of another host or of plain http.
 */
record SessionCookie(boolean secure) {
    private static final String SESSION = "myriarch_session";
    private static final String CSRF = "myriarch_csrf";

    Optional<String> of(ApiRequest request) {
        return request.cookie(name());
    }

    ApiResponse begin(ApiResponse answer, Secret token, Secret csrfToken) {
        return answer.withCookie(name() + "=" + token.reveal() + "; HttpOnly" + attributes())
                .withCookie(CSRF + "=" + csrfToken.reveal() + attributes());
    }

    ApiResponse end(ApiResponse answer) {
        return answer.withCookie(name() + "=; Max-Age=0; HttpOnly" + attributes())
                .withCookie(CSRF + "=; Max-Age=0" + attributes());
    }

    private String name() {
        return secure ? "__Host-" + SESSION : SESSION;
    }

    private String attributes() {
        return "; Path=/; SameSite=Lax" + (secure ? "; Secure" : "");
    }
}
