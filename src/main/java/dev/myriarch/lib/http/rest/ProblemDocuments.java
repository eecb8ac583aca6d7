package dev.myriarch.lib.http.rest;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.server.FallbackResponses;
import dev.myriarch.lib.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds the error responses of the REST API as problem documents (RFC 9457). */
public final class ProblemDocuments {
    private ProblemDocuments() {}

    public static ApiResponse response(ErrorCode code, String detail, String requestId) {
        return response(code, detail, List.of(), requestId);
    }

    public static ApiResponse response(
            ErrorCode code, String detail, List<ProblemIssue> issues, String requestId) {
        Map<String, Value> document = new LinkedHashMap<>();
        document.put("type", Value.of("urn:myriarch:problem:" + code.text()));
        document.put("title", Value.of(code.title()));
        document.put("status", Value.of(code.status()));
        document.put("detail", Value.of(detail));
        document.put("code", Value.of(code.text()));
        document.put("requestId", Value.of(requestId));
        document.put(
                "issues",
                new Value.Sequence(issues.stream().map(ProblemDocuments::issue).toList()));
        byte[] body = Json.write(new Value.Mapping(document)).getBytes(StandardCharsets.UTF_8);
        return new ApiResponse.Bytes(code.status(), FallbackResponses.PROBLEM_TYPE, body, Map.of());
    }

    private static Value issue(ProblemIssue issue) {
        Map<String, String> entries = new LinkedHashMap<>();
        entries.put("code", issue.code());
        entries.put("path", issue.path());
        entries.put("message", issue.message());
        return Value.ofTexts(entries);
    }
}
