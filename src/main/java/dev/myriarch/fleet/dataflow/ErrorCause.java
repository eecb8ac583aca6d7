package dev.myriarch.fleet.dataflow;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.redaction.ParserErrors;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reduces a collector's log message about a failed export to its cause. */
public final class ErrorCause {
    private static final String PARTIAL_SUCCESS = "Partial success response";

    private static final int MAX_LENGTH = 200;

    private static final Pattern HTTP_STATUS =
            Pattern.compile("HTTP Status Code (\\d{3})(?:, Message=(.*?), Details=)?");

    private static final String GRPC_REJECTIONS =
            "Unauthenticated|PermissionDenied|InvalidArgument|NotFound|Unimplemented";

    /** An HTTP or gRPC status that a retry does not change. */
    private static final Pattern REJECTION =
            Pattern.compile(
                    "HTTP Status Code (?!408|429)4\\d\\d" + "|code = (?:" + GRPC_REJECTIONS + ")");

    /** The statuses of {@link #REJECTION} as {@link #of} formats them, after a component's name. */
    private static final Pattern WORDED_REJECTION =
            Pattern.compile(": (?:HTTP )?(?!408|429)4\\d\\d[ ,]|\\b(?:" + GRPC_REJECTIONS + ")\\b");

    /** What the exporter helper and the gRPC client put in front of every cause. */
    private static final Pattern WRAPPER =
            Pattern.compile(
                    "^(?:Exporting failed\\. [^.]*\\.[: ]*+|not retryable error: |Permanent error: "
                            + "|no more retries left: |failed to make an HTTP request: |rpc error: code = )++");

    /** The statuses with which backends reject OTLP requests. */
    private static final Map<String, String> PHRASES =
            Map.of(
                    "400", "Bad Request",
                    "401", "Unauthorized",
                    "403", "Forbidden",
                    "404", "Not Found",
                    "413", "Content Too Large",
                    "429", "Too Many Requests",
                    "500", "Internal Server Error",
                    "502", "Bad Gateway",
                    "503", "Service Unavailable",
                    "504", "Gateway Timeout");

    private ErrorCause() {}

    public static String of(String message) {
        Matcher http = HTTP_STATUS.matcher(message);
        String cause =
                http.find()
                        ? status(http)
                        : WRAPPER.matcher(message).replaceFirst("").replaceAll(":? desc = ", ": ");
        return Ellipsis.inMiddle(
                (cause.isBlank() ? message : cause).strip().replaceFirst("\\.$", ""), MAX_LENGTH);
    }

    /**
     * The status with which a backend rejected the request, or a fixed text for rejected documents.
     * Empty if it was unreachable or overloaded: one outage gives different hosts different errors.
     */
    public static String rejection(String message) {
        if (rejectsDocuments(message)) {
            return ParserErrors.REJECTED_DOCUMENT;
        }
        Matcher status = REJECTION.matcher(message);
        return status.find() ? status.group() : "";
    }

    /** Whether the backend gave an answer that no retry changes. */
    public static boolean isRejection(String message) {
        return rejectsItems(message) || !rejection(message).isEmpty();
    }

    /** Whether the backend accepted the request, and rejected items in it. */
    public static boolean rejectsItems(String message) {
        return message.startsWith(PARTIAL_SUCCESS) || rejectsDocuments(message);
    }

    private static boolean rejectsDocuments(String message) {
        return WRAPPER.matcher(message).replaceFirst("").startsWith(ParserErrors.REJECTED_DOCUMENT);
    }

    /** Whether the exporter counts the whole request as failed, also items that were stored. */
    public static boolean failsRequest(String message) {
        return WRAPPER.matcher(message).lookingAt();
    }

    /** Whether a text such as {@code otlp: 401 Unauthorized, …} quotes the cause of a rejection. */
    public static boolean quotesRejection(String text) {
        return WORDED_REJECTION.matcher(text).find();
    }

    private static String status(Matcher http) {
        String code = http.group(1);
        String status = PHRASES.containsKey(code) ? code + " " + PHRASES.get(code) : "HTTP " + code;
        String detail = http.group(2);
        return detail == null || detail.isBlank() ? status : status + " (" + detail + ")";
    }
}
