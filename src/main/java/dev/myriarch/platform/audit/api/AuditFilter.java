package dev.myriarch.platform.audit.api;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.FailureLimiter;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.net.ClientKey;
import dev.myriarch.lib.http.rest.ApiFilter;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.audit.AuditedRequest;
import dev.myriarch.platform.domain.Principal;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sees to it that every change and every refusal of the API is in the audit log. Handlers know most
 * about what they do and record it themselves, in the transaction of the change; what they left out
 * is recorded here. Comes before the filter that authenticates, whose refusals count. Thread-safe.
 */
public final class AuditFilter implements ApiFilter {
    /**
     * The errors that count as refusals. Other errors are malformed requests or faults of the
     * server.
     */
    private static final Set<ErrorCode> REFUSALS =
            EnumSet.of(
                    ErrorCode.FORBIDDEN,
                    ErrorCode.CSRF_FAILED,
                    ErrorCode.NOT_FOUND,
                    ErrorCode.CONFLICT,
                    ErrorCode.PRECONDITION_FAILED,
                    ErrorCode.VALIDATION_FAILED,
                    ErrorCode.TOO_MANY_REQUESTS);

    /** The same for what changes nothing: a list that is not there is no attempt at anything. */
    private static final Set<ErrorCode> REFUSALS_TO_READ =
            EnumSet.of(ErrorCode.FORBIDDEN, ErrorCode.TOO_MANY_REQUESTS);

    /** More than people and honest programs are refused; the log must not be filled with it. */
    private static final int REFUSALS_PER_MINUTE = 300;

    /** Of an address that nobody knows: that it tries is worth an entry, each try is not. */
    private static final int STRANGERS_PER_MINUTE = 1;

    private static final int LONGEST = 200;
    private static final Pattern SEGMENT = Pattern.compile("\\{(\\w+)}");

    /** How {@code myrctl mcp} names the program that it asks for. */
    private static final Pattern ASSISTANT =
            Pattern.compile("myrctl \\(assistant ([\\w ?.-]{1,60})\\)");

    private final AuditLog log;
    private final InstantSource clock;
    private final String replayed;
    private final FailureLimiter callers;
    private final FailureLimiter strangers;

    /**
     * @param replayed header of an answer that was given before, to a request that is recorded
     */
    public AuditFilter(AuditLog log, InstantSource clock, String replayed) {
        this.log = log;
        this.clock = clock;
        this.replayed = replayed;
        callers = new FailureLimiter(clock, REFUSALS_PER_MINUTE);
        strangers = new FailureLimiter(clock, STRANGERS_PER_MINUTE);
    }

    @Override
    public ApiResponse filter(ApiRequest request, ApiHandler next) throws IOException {
        AuditedRequest audited =
                new AuditedRequest(
                        request.requestId(),
                        request.clientAddress().getHostAddress(),
                        assistant(request));
        return audited.<ApiResponse, IOException>call(() -> {
            try {
                ApiResponse answer = next.handle(request);
                done(request, audited, answer);
                return answer;
            } catch (MyriarchException refusal) {
                refused(request, audited, refusal);
                throw refusal;
            }
        });
    }

    private static Optional<String> assistant(ApiRequest request) {
        return request.header("User-Agent")
                .map(ASSISTANT::matcher)
                .filter(Matcher::matches)
                .map(name -> name.group(1));
    }

    private void done(ApiRequest request, AuditedRequest audited, ApiResponse answer) {
        Optional<AuditAction> change =
                AuditedOperations.action(request.route().operationId())
                        .filter(_ -> !audited.hasEvent())
                        .filter(_ -> !answer.headers().containsKey(replayed));
        change.ifPresent(
                action -> record(action, request, target(request), true, Value.emptyMapping()));
    }

    private void refused(ApiRequest request, AuditedRequest audited, MyriarchException refusal) {
        Optional<AuditAction> change = AuditedOperations.action(request.route().operationId());
        Set<ErrorCode> refusals = change.isPresent() ? REFUSALS : REFUSALS_TO_READ;
        if (audited.hasRefusal() || !refusals.contains(refusal.code()) || isTooMuch(request)) {
            return;
        }
        Map<String, Value> details = new LinkedHashMap<>();
        details.put("code", Value.of(refusal.code().text()));
        details.put(
                "error", Value.of(Ellipsis.prefix(String.valueOf(refusal.getMessage()), LONGEST)));
        record(
                change.orElse(AuditAction.REFUSE),
                request,
                change.isPresent() ? target(request) : request.route().operationId(),
                false,
                new Value.Mapping(details));
    }

    private boolean isTooMuch(ApiRequest request) {
        return request.attribute(Principal.class)
                .map(caller -> callers.count(caller.reference()))
                .orElseGet(() -> strangers.count(ClientKey.of(request.clientAddress())))
                .isPositive();
    }

    private void record(
            AuditAction action,
            ApiRequest request,
            String target,
            boolean success,
            Value.Mapping details) {
        String actor =
                request.attribute(Principal.class).map(Principal::reference).orElse("anonymous");
        log.record(action.event(clock.instant(), actor, target, success, details));
    }

    /** What the path names. */
    private static String target(ApiRequest request) {
        List<String> names = new ArrayList<>();
        Matcher segments = SEGMENT.matcher(request.route().pattern());
        while (segments.find()) {
            names.add(request.path(segments.group(1)));
        }
        return Ellipsis.prefix(String.join(" ", names), LONGEST);
    }
}
