package dev.myriarch.app.hold;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.rest.ApiFilter;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.hold.RestoreHold;
import dev.myriarch.platform.hold.pg.RestoreMonitor;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * During a hold, lets users sign in and read, and refuses every other operation. It wraps
 * authentication, so that an anonymous caller causes no query and does not learn of the restore.
 * Thread-safe.
 */
public final class HoldApiFilter implements ApiFilter {
    /** For callers who are not signed in. */
    public static final String UNAVAILABLE =
            "the server is waiting for an administrator; see its log";

    /** They store nothing, or only the session of a user who has just authenticated. */
    private static final Set<Operation> HARMLESS_POSTS =
            Set.of(
                    Operation.DEV_LOGIN,
                    Operation.BOOTSTRAP_LOGIN,
                    Operation.LOGOUT,
                    Operation.MATCH_FLEETS,
                    Operation.RENDER_BLUEPRINT,
                    Operation.PREVIEW_CATALOGUE_ENTRY);

    private static final Map<String, Operation> BY_ID =
            Arrays.stream(Operation.values())
                    .collect(Collectors.toUnmodifiableMap(Operation::operationId, each -> each));

    private final ApiFilter authentication;
    private final RestoreMonitor monitor;

    public HoldApiFilter(ApiFilter authentication, RestoreMonitor monitor) {
        this.authentication = authentication;
        this.monitor = monitor;
    }

    @Override
    public ApiResponse filter(ApiRequest request, ApiHandler next) throws IOException {
        // Read the hold before authenticating: the review that ends it may revoke the caller.
        Optional<RestoreHold> before = monitor.current();
        if (request.route().isOpen()) {
            if (before.isPresent() && !isAllowed(request)) {
                throw new MyriarchException(ErrorCode.UNAVAILABLE, UNAVAILABLE);
            }
            return authentication.filter(request, next);
        }
        return authentication.filter(
                request,
                authenticated -> {
                    // Reading the query can fail with 400, which must not precede a 401.
                    if (isAllowed(authenticated)) {
                        return next.handle(authenticated);
                    }
                    Optional<RestoreHold> hold = before.or(monitor::check);
                    if (hold.isPresent()) {
                        throw new MyriarchException(ErrorCode.CONFLICT, hold.get().message());
                    }
                    return next.handle(authenticated);
                });
    }

    private static boolean isAllowed(ApiRequest request) {
        Operation operation = Objects.requireNonNull(BY_ID.get(request.route().operationId()));
        // Sign nothing during a hold, because the backup's signing key may have been retired.
        boolean signs =
                operation == Operation.GET_ROLLOUT_EVIDENCE
                        || request.queries("signed").stream()
                                .anyMatch(value -> !value.equals("false"));
        return !operation.isForHosts()
                && !signs
                && (request.route().method().equals("GET") || HARMLESS_POSTS.contains(operation));
    }
}
