package dev.myriarch.lib.redaction;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Removes pipeline data from a collector's errors about a record. Parsers and OTTL functions print
 * their input, with or without quotes, before any processor has masked it. The OTTL statement, a
 * backend's status and the kind of error stay. Pure, and linear in the length of the text.
 */
public final class ParserErrors {
    /** By message. With {@code error_mode: propagate} the statement is part of the error. */
    public static final Map<String, String> STATEMENT_ATTRIBUTES =
            Map.of(
                    "failed to execute statement", "statement",
                    "failed to eval condition", "condition");

    /** What the Elasticsearch exporter logs for each rejected document. */
    public static final String REJECTED_DOCUMENT = "failed to index document";

    /**
     * Such as {@code document_parsing_exception}, which Elasticsearch derives from a class name.
     */
    private static final Pattern ERROR_TYPE = Pattern.compile("[a-z_]{0,100}");

    /**
     * What the OpenSearch exporter writes for each failed document, at the start of a line or after
     * a prefix such as "no more retries left: ". The reason after it can quote the whole document,
     * whatever the type of the error.
     */
    private static final Pattern BULK_ITEM_ERROR =
            Pattern.compile(
                    "(?m)(?:^|(?<=[a-z]: ))\\{\"type\":\"([a-z_]{1,100}_exception)\",\"reason\":");

    /** Other failed documents are sent again, as while an index refuses writes. */
    private static final String REJECTED_BULK_ITEM = "Permanent error: {\"type\":";

    private static final int MAX_ERROR_TYPES = 4;

    /** The messages of operators, OTTL and bulk indexing. Their error is always about a record. */
    private static final Pattern RECORD_MESSAGE =
            Pattern.compile(
                    "(?i)failed to (?:process|write|label|create) (?:entr|batch|header)"
                            + "|failed to (?:emit|decode) token|process (?:header entry|event)"
                            + "|running express(?:ion|ing) returned|there was error flushing combined"
                            + "|failed to (?:execute statement|eval condition|obfuscate)|"
                            + REJECTED_DOCUMENT);

    /** In any message or error, also in a backend's response. TLS and DNS read no records. */
    private static final Pattern PARSE_FAILURE =
            Pattern.compile(
                    "(?i)(?<!\\btls: |\\bx509: )(?:failed to|unable to|cannot|could not|couldn't|error|failed) "
                            + "(?:pars|unmarshal|decod|convert|split)(?:e|ing|ling)?\\b(?! DNS message)"
                            + "|parsing (?:time )?\"|(?:parse|parsing|unmarshal)[ _](?:error|exception)"
                            + "|error found in #\\d|failed to (?:execute statement|eval condition): ");

    /** A component that cannot start has read no record; its error quotes the configuration. */
    private static final String START_FAILURE = "Failed to start";

    /** What an exporter writes before and after a backend's own text. */
    private static final Pattern BEFORE_RESPONSE =
            Pattern.compile("HTTP Status Code \\d{3}, Message=|code = \\w{1,30} desc = ");

    private static final String AFTER_RESPONSE = ", Details=[]";

    /** With {@code error_mode: propagate}; the statement and the error follow. */
    private static final Pattern BEFORE_STATEMENT =
            Pattern.compile("failed to (?:execute statement|eval condition): ");

    private static final Pattern WRAPPERS = Pattern.compile("[A-Za-z :]*+");

    private ParserErrors() {}

    /** The message and the error of one entry of a collector's log. */
    public record Entry(String message, String error) {}

    /** Whether the entry is about a record. Its other attributes can then be the record's. */
    public static boolean isAboutRecord(Entry entry) {
        return !entry.message.startsWith(START_FAILURE)
                && (isRecordMessage(entry.message)
                        || PARSE_FAILURE.matcher(entry.error).find()
                        || BULK_ITEM_ERROR.matcher(entry.error).find());
    }

    /** Any other entry is returned as it is. */
    public static Entry withoutInput(Entry entry) {
        boolean isErrorType =
                entry.message.equals(REJECTED_DOCUMENT)
                        && ERROR_TYPE.matcher(entry.error).matches();
        if (isErrorType || !isAboutRecord(entry)) {
            return entry;
        }
        if (isRecordMessage(entry.message)) {
            return new Entry(ErrorWords.keep(entry.message), ErrorWords.keep(entry.error));
        }
        String types = bulkErrorTypes(entry.error);
        if (types.isEmpty()) {
            return new Entry(entry.message, keepResponseStatus(entry.error));
        }
        boolean isRejected = entry.error.contains(REJECTED_BULK_ITEM);
        return new Entry(entry.message, isRejected ? REJECTED_DOCUMENT + ": " + types : types);
    }

    private static String bulkErrorTypes(String error) {
        return BULK_ITEM_ERROR
                .matcher(error)
                .results()
                .map(item -> item.group(1))
                .distinct()
                .limit(MAX_ERROR_TYPES)
                .collect(Collectors.joining(", "));
    }

    private static boolean isRecordMessage(String message) {
        return RECORD_MESSAGE.matcher(message).lookingAt() || PARSE_FAILURE.matcher(message).find();
    }

    private static String keepResponseStatus(String error) {
        Matcher failure = PARSE_FAILURE.matcher(error);
        Matcher status =
                BEFORE_RESPONSE.matcher(error).region(0, failure.find() ? failure.start() : 0);
        int start = 0;
        while (status.find()) {
            start = status.end();
        }
        int end =
                error.endsWith(AFTER_RESPONSE)
                        ? error.length() - AFTER_RESPONSE.length()
                        : error.length();
        return error.substring(0, start)
                + keepStatement(error.substring(start, end))
                + error.substring(end);
    }

    /** Keeps the first of several failed statements. */
    private static String keepStatement(String error) {
        Matcher marker = BEFORE_STATEMENT.matcher(error);
        if (!marker.find() || !WRAPPERS.matcher(error).region(0, marker.start()).matches()) {
            return ErrorWords.keep(error);
        }
        int start = marker.end();
        int end = endOfStatement(error, start);
        String cause = error.substring(end, marker.find(end) ? marker.start() : error.length());
        return end == start
                ? ErrorWords.keep(error)
                : ErrorWords.keep(error.substring(0, start))
                        + " "
                        + error.substring(start, end)
                        + ErrorWords.keep(cause);
    }

    /** After the first ", " outside strings and brackets; {@code start} if there is none. */
    private static int endOfStatement(String text, int start) {
        int depth = 0;
        boolean inString = false;
        for (int i = start; i < text.length(); i++) {
            char character = text.charAt(i);
            if (inString && character == '\\') {
                i++;
            } else if (character == '"') {
                inString = !inString;
            } else if (!inString && "([{".indexOf(character) >= 0) {
                depth++;
            } else if (!inString && ")]}".indexOf(character) >= 0) {
                depth--;
            } else if (!inString && depth == 0 && text.startsWith(", ", i)) {
                return i + 2;
            }
        }
        return start;
    }
}
