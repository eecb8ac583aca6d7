package dev.myriarch.platform.auth.api;

import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.auth.Session;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.MeDto;
import java.util.Optional;

/** Tells callers who they are. */
final class Me {
    private Me() {}

    /**
     * @param session where the caller is a browser
     */
    static ApiResponse of(Principal principal, Optional<Session> session) {
        return ApiResponse.json(
                MeDto.withType(principal.type())
                        .id(principal.id())
                        .name(principal.displayName())
                        .email(session.flatMap(each -> each.user().email()))
                        .role(principal.role().text())
                        .fleets(FleetScopes.body(principal.fleets()))
                        .authMethod(
                                session.map(each -> each.user().identity().provider())
                                        .orElse("token"))
                        .permissions(principal.role().permissions())
                        .csrfToken(session.map(each -> each.csrfToken().reveal()))
                        .toValue());
    }
}
