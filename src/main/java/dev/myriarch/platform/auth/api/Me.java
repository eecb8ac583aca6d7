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
                new MeDto(
                                principal.type(),
                                principal.id(),
                                principal.displayName(),
                                session.flatMap(each -> each.user().email()),
                                principal.role().text(),
                                FleetScopes.body(principal.fleets()),
                                session.map(each -> each.user().identity().provider())
                                        .orElse("token"),
                                principal.role().permissions(),
                                session.map(each -> each.csrfToken().reveal()))
                        .toValue());
    }
}
