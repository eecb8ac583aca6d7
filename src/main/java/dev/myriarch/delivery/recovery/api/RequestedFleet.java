package dev.myriarch.delivery.recovery.api;

import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.platform.domain.Principal;

/** The fleet in the path of a request, as the active revision declares it. */
record RequestedFleet(Snapshot active, Fleet fleet, Principal caller) {
    /** A caller cannot tell a fleet that they must not see from none. */
    static RequestedFleet of(ActiveSnapshot snapshot, ApiRequest request) {
        String name = request.path("name");
        Principal caller = request.required(Principal.class);
        return snapshot.reload()
                .filter(_ -> caller.fleets().sees(name))
                .flatMap(active ->
                        active.fleet(name).map(fleet -> new RequestedFleet(active, fleet, caller)))
                .orElseThrow(() -> unknown(name));
    }

    static MyriarchException unknown(String name) {
        return new MyriarchException(
                ErrorCode.NOT_FOUND, "the active revision has no fleet " + name);
    }

    String name() {
        return fleet.name();
    }

    PromotionRefusals refusals() {
        return new PromotionRefusals(active, fleet, caller);
    }
}
