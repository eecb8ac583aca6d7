package dev.myriarch.platform.system.api;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.http.rest.ApiFilter;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.cluster.KeyValueStore;
import dev.myriarch.platform.domain.Principal;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets an action that is asked for again under the same {@code Idempotency-Key} be done once: the
 * repetition gets the answer of the first request. Only what succeeded is remembered; a request
 * that failed may be made again. Comes after the filters that authenticate and check.
 */
public final class IdempotencyFilter implements ApiFilter {
    static final String HEADER = "Idempotency-Key";

    /** On the answer to a repetition. */
    public static final String REPLAYED = "Idempotency-Replayed";

    private static final Logger LOG = System.getLogger("dev.myriarch.system");
    private static final Pattern KEY = Pattern.compile("[!-~]{1,255}");
    private static final Pattern SEGMENT = Pattern.compile("\\{(\\w+)}");

    private final IdempotencyStore results;
    private final InstantSource clock;

    public IdempotencyFilter(KeyValueStore store, InstantSource clock) {
        this(new IdempotencyStore(store, IdempotencyStore.MOST_KEYS), clock);
    }

    IdempotencyFilter(IdempotencyStore results, InstantSource clock) {
        this.results = results;
        this.clock = clock;
    }

    @Override
    public ApiResponse filter(ApiRequest request, ApiHandler next) throws IOException {
        Optional<String> key = request.header(HEADER);
        Optional<Principal> caller = request.attribute(Principal.class);
        if (key.isEmpty() || caller.isEmpty() || !isAction(request)) {
            return next.handle(request);
        }
        if (!KEY.matcher(key.get()).matches()) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST,
                    "the header " + HEADER + " must have 1 to 255 visible ASCII characters");
        }
        return switch (results.claim(
                caller.get().reference(), key.get(), digest(request), clock.instant())) {
            case IdempotencyStore.Claim.Granted granted -> act(granted, request, next);
            case IdempotencyStore.Claim.Done(ApiResponse.Bytes answer) ->
                    answer.withHeader(REPLAYED, "true");
            case IdempotencyStore.Claim.Running _ ->
                    throw new MyriarchException(
                            ErrorCode.CONFLICT,
                            "a request with this " + HEADER + " is still running; try again");
            case IdempotencyStore.Claim.OfAnother _ ->
                    throw new MyriarchException(
                            ErrorCode.VALIDATION_FAILED,
                            "this " + HEADER + " was used for another request; use a new one");
            case IdempotencyStore.Claim.TooMany _ ->
                    throw new MyriarchException(
                            ErrorCode.TOO_MANY_REQUESTS,
                            "more than %d different values of %s in 24 hours; leave the header out"
                                    .formatted(results.mostKeys(), HEADER));
        };
    }

    private static boolean isAction(ApiRequest request) {
        return request.route().method().equals("POST")
                && request.route().pattern().contains("/actions/");
    }

    private ApiResponse act(
            IdempotencyStore.Claim.Granted granted, ApiRequest request, ApiHandler next)
            throws IOException {
        Optional<ApiResponse.Bytes> answer = Optional.empty();
        try {
            ApiResponse given = next.handle(request).serialized();
            answer =
                    Optional.of(given)
                            .filter(ApiResponse.Bytes.class::isInstance)
                            .map(ApiResponse.Bytes.class::cast);
            return given;
        } finally {
            remember(granted, answer);
        }
    }

    /** The request was carried out, even when its answer cannot be stored. */
    private void remember(
            IdempotencyStore.Claim.Granted granted, Optional<ApiResponse.Bytes> answer) {
        try {
            if (answer.isPresent()) {
                results.done(granted, answer.get());
            } else {
                results.nothingDone(granted);
            }
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "cannot store the response for an idempotency key", e);
        }
    }

    /** Operation, values of the path, query and body, each with its length. */
    private static String digest(ApiRequest request) throws IOException {
        MessageDigest digest = Sha256.newDigest();
        add(digest, request.route().operationId());
        Matcher segments = SEGMENT.matcher(request.route().pattern());
        while (segments.find()) {
            add(digest, request.path(segments.group(1)));
        }
        for (String name : new TreeSet<>(request.queryNames())) {
            List<String> values = request.queries(name);
            add(digest, name);
            add(digest, String.valueOf(values.size()));
            values.forEach(value -> add(digest, value));
        }
        add(digest, request.body());
        return HexFormat.of().formatHex(digest.digest());
    }

    private static void add(MessageDigest digest, String text) {
        add(digest, text.getBytes(StandardCharsets.UTF_8));
    }

    private static void add(MessageDigest digest, byte[] part) {
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(part.length).array());
        digest.update(part);
    }
}
