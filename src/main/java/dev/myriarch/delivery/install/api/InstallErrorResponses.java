package dev.myriarch.delivery.install.api;

import dev.myriarch.delivery.install.InstallProblem;
import dev.myriarch.delivery.install.RefusedException;
import dev.myriarch.lib.base.Classified;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.ProblemException;
import dev.myriarch.lib.http.rest.ProblemIssue;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Maps rejected install requests to problem responses, and the result of every request to a metric
 * label.
 */
final class InstallErrorResponses {
    /**
     * Findings that mean a malformed request. They share a count; every other finding has its own.
     */
    private static final Set<String> INVALID =
            Set.of(
                    InstallProblem.INVALID_VALUE,
                    InstallProblem.UNKNOWN_ATTRIBUTE,
                    InstallProblem.PLATFORM_NOT_SUPPORTED);

    private InstallErrorResponses() {}

    /** Answers for refusals, and tells the result of every request. */
    static ApiHandler counted(ApiHandler handler, Consumer<String> results) {
        return request -> {
            String result = "error";
            try {
                ApiResponse answer = answered(handler).handle(request);
                result = "ok";
                return answer;
            } catch (ProblemException problem) {
                result = result(problem);
                throw problem;
            } catch (IOException unreadable) {
                // The body was too large, or its sender is gone.
                result = "bad_request";
                throw unreadable;
            } catch (RuntimeException failure) {
                result = result(failure);
                throw failure;
            } finally {
                results.accept(result);
            }
        };
    }

    static ApiHandler answered(ApiHandler handler) {
        return request -> {
            try {
                return handler.handle(request);
            } catch (RefusedException refused) {
                throw problem(refused);
            }
        };
    }

    private static ProblemException problem(RefusedException refused) {
        return new ProblemException(
                refused.kind(),
                String.valueOf(refused.getMessage()),
                refused.findings().stream()
                        .map(each -> new ProblemIssue(each.code(), each.path(), each.message()))
                        .toList(),
                refused.retryAfter()
                        .map(wait -> Map.of("Retry-After", Long.toString(wait.toSeconds())))
                        .orElse(Map.of()));
    }

    /** A classified failure that is no {@link MyriarchException} comes from the database. */
    private static String result(RuntimeException failure) {
        if (failure instanceof MyriarchException known) {
            return result(known.code());
        }
        return failure instanceof Classified ? "unavailable" : "error";
    }

    private static String result(ProblemException problem) {
        return problem.issues().stream()
                .map(ProblemIssue::code)
                .findFirst()
                .filter(_ -> problem.code() != ErrorCode.BAD_REQUEST)
                .map(code -> INVALID.contains(code) ? "invalid_request" : code)
                .orElseGet(() -> result(problem.code()));
    }

    private static String result(ErrorCode code) {
        return switch (code) {
            case UNAUTHORIZED, FORBIDDEN, CSRF_FAILED -> "unauthorized";
            case TOO_MANY_REQUESTS -> "rate_limited";
            case BAD_REQUEST, PAYLOAD_TOO_LARGE, UNSUPPORTED_MEDIA_TYPE, METHOD_NOT_ALLOWED ->
                    "bad_request";
            case VALIDATION_FAILED, CONFLICT, PRECONDITION_FAILED -> "invalid_request";
            case NOT_FOUND -> "not_found";
            case UNAVAILABLE -> "unavailable";
            case INTERNAL -> "error";
        };
    }
}
