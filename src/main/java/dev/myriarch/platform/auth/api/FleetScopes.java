package dev.myriarch.platform.auth.api;

import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.FleetScopeDto;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Converts fleet scopes to and from API bodies. An unlimited scope has no body. */
final class FleetScopes {
    private FleetScopes() {}

    static Optional<FleetScopeDto> body(FleetScope fleets) {
        return fleets.isLimited()
                ? Optional.of(
                        new FleetScopeDto(
                                fleets.seen().map(List::copyOf),
                                fleets.changed().map(List::copyOf)))
                : Optional.empty();
    }

    static FleetScope read(FleetScopeDto body) {
        return new FleetScope(body.sees().map(Set::copyOf), body.changes().map(Set::copyOf));
    }
}
