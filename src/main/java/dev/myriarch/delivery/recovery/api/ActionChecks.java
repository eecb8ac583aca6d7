package dev.myriarch.delivery.recovery.api;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.platform.domain.Principal;

/** The checks that the requests of all actions share. Each throws a {@link MyriarchException}. */
final class ActionChecks {
    private static final String EXPEDITE = "rollouts:expedite";

    private ActionChecks() {}

    /** The caller, who must be allowed to change the fleet in the path. */
    static Principal operator(ApiRequest request) {
        Principal caller = request.required(Principal.class);
        caller.fleets().requireChange(request.path("name"));
        return caller;
    }

    static String reason(String given) {
        if (given.isBlank()) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST, "give a reason; it goes into the audit log");
        }
        return given.strip();
    }

    static boolean expedite(Principal caller, boolean isWanted) {
        if (isWanted && !caller.role().permits(EXPEDITE)) {
            throw new MyriarchException(
                    ErrorCode.FORBIDDEN,
                    "expediting needs the permission %s, which administrators have; undo without it, or ask an administrator"
                            .formatted(EXPEDITE));
        }
        return isWanted;
    }

    /**
     * @param shown the plan ID in the request; empty for none
     */
    static void requireShown(String shown, String current) {
        if (!shown.isEmpty() && !shown.equals(current)) {
            throw new MyriarchException(
                    ErrorCode.CONFLICT,
                    "the plan has changed since it was shown; check it and try again");
        }
    }
}
