package dev.myriarch.platform.auth.api;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import java.util.Optional;

/**
 * Binds a sign-in at the identity provider to the browser that began it. Lax, because the browser
 * comes back from another site.
 */
record LoginCookie(boolean secure) {
    Optional<String> of(ApiRequest request) {
        return request.cookie(name());
    }

    /**
     * Without an end of its own: what is in it is signed together with the time until it counts.
     */
    ApiResponse set(ApiResponse answer, Secret value) {
        return answer.withCookie(name() + "=" + value.reveal() + attributes());
    }

    ApiResponse end(ApiResponse answer) {
        return answer.withCookie(name() + "=; Max-Age=0" + attributes());
    }

    private String attributes() {
        return "; HttpOnly; Path=/; SameSite=Lax" + (secure ? "; Secure" : "");
    }

    private String name() {
        return (secure ? "__Host-" : "") + "myriarch_login";
    }
}
