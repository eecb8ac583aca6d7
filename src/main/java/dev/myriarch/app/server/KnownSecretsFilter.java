package dev.myriarch.app.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiFilter;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.ProblemException;
import dev.myriarch.lib.http.rest.ProblemIssue;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.redaction.KnownSecrets;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Removes known secrets from the responses of every route, so that no handler has to, and so that
 * data stored before a value was known is covered too. Thread-safe.
 */
final class KnownSecretsFilter implements ApiFilter {
    /**
     * Responses that must stay as they are: they are hashed or signed, or hand out a token. A
     * signed report is redacted before it is signed.
     */
    private static final List<String> VERBATIM =
            List.of("/audit", "/rollouts/{id}/evidence", "/install/", "/artifacts/tuf/");

    private final Supplier<KnownSecrets> secrets;

    KnownSecretsFilter(Supplier<KnownSecrets> secrets) {
        this.secrets = secrets;
    }

    @Override
    public ApiResponse filter(ApiRequest request, ApiHandler next) throws IOException {
        // An open route would confirm a guessed secret to anybody, by redacting its echo.
        if (request.route().isOpen()
                || VERBATIM.stream().anyMatch(request.route().pattern()::startsWith)) {
            return next.handle(request);
        }
        try {
            ApiResponse response = next.handle(request);
            KnownSecrets known = secrets.get();
            return known.isEmpty() ? response : redact(response, known);
        } catch (ProblemException problem) {
            throw redact(problem, secrets.get());
        } catch (MyriarchException failure) {
            throw redact(failure, secrets.get());
        }
    }

    private static ProblemException redact(ProblemException problem, KnownSecrets known) {
        return new ProblemException(
                problem.code(),
                known.removeFrom(String.valueOf(problem.getMessage())),
                problem.issues().stream()
                        .map(issue ->
                                new ProblemIssue(
                                        issue.code(),
                                        issue.path(),
                                        known.removeFrom(issue.message())))
                        .toList(),
                problem.headers());
    }

    private static MyriarchException redact(MyriarchException failure, KnownSecrets known) {
        String message = String.valueOf(failure.getMessage());
        String redacted = known.removeFrom(message);
        return redacted.equals(message) ? failure : new MyriarchException(failure.code(), redacted);
    }

    private static ApiResponse redact(ApiResponse response, KnownSecrets known) {
        return switch (response) {
            case ApiResponse.Document(int status, Value body, var headers) ->
                    hasSecret(body, known)
                            ? new ApiResponse.Document(
                                    status, known.removeFromFields(body), headers)
                            : response;
            case ApiResponse.Bytes(int status, String type, byte[] body, var headers)
                    when isText(type) ->
                    new ApiResponse.Bytes(
                            status, type, redact(body, redaction(type, known)), headers);
            case ApiResponse.Stream(String type, var length, var body, var headers)
                    when isText(type) && length.isEmpty() ->
                    new ApiResponse.Stream(
                            type,
                            length,
                            out -> {
                                Lines lines = new Lines(out, redaction(type, known));
                                body.write(lines);
                                lines.finish();
                            },
                            headers);
            // Events carry only identifiers, and downloads are binaries.
            case ApiResponse.Bytes _,
                    ApiResponse.Stream _,
                    ApiResponse.EventStream _,
                    ApiResponse.Content _ ->
                    response;
        };
    }

    /** Few responses have one, and redacting copies the whole tree. */
    private static boolean hasSecret(Value value, KnownSecrets known) {
        if (value instanceof Value.Text(String text)) {
            return !known.removeFrom(text).equals(text);
        }
        for (Value child :
                value instanceof Value.Mapping(var entries)
                        ? entries.values()
                        : value.elementsOrEmpty()) {
            if (hasSecret(child, known)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isText(String type) {
        return type.contains("json") || type.startsWith("text/");
    }

    private static UnaryOperator<String> redaction(String type, KnownSecrets known) {
        return type.contains("json") ? json -> redactJson(json, known) : known::removeFrom;
    }

    private static byte[] redact(byte[] body, UnaryOperator<String> redaction) {
        String text = new String(body, UTF_8);
        String redacted = redaction.apply(text);
        return redacted.equals(text) ? body : redacted.getBytes(UTF_8);
    }

    /** Changes only string values, and builds no tree: a response can have 100,000 items. */
    static String redactJson(String json, KnownSecrets known) {
        StringBuilder out = new StringBuilder(0);
        int copied = 0;
        String key = "";
        int afterKey = -1;
        int start = json.indexOf('"');
        while (start >= 0) {
            int end = start + 1;
            while (json.charAt(end) != '"') {
                end += json.charAt(end) == '\\' ? 2 : 1;
            }
            String text = unquote(json.substring(start + 1, end));
            if (json.startsWith(":", end + 1)) {
                key = text;
                afterKey = end + 2;
            } else {
                String redacted = known.removeFromField(start == afterKey ? key : "", text);
                if (!redacted.equals(text)) {
                    out.append(json, copied, start).append(Json.write(Value.of(redacted)));
                    copied = end + 1;
                }
            }
            start = json.indexOf('"', end + 1);
        }
        return copied == 0 ? json : out.append(json, copied, json.length()).toString();
    }

    /** The content of a JSON string of any length. */
    private static String unquote(String content) {
        if (content.indexOf('\\') < 0) {
            return content;
        }
        StringBuilder text = new StringBuilder(content.length());
        int at = 0;
        while (at < content.length()) {
            char character = content.charAt(at++);
            if (character != '\\') {
                text.append(character);
            } else if (content.charAt(at) == 'u') {
                text.append((char) Integer.parseInt(content, at + 1, at + 5, 16));
                at += 5;
            } else {
                text.append("\"\\/\b\f\n\r\t".charAt("\"\\/bfnrt".indexOf(content.charAt(at++))));
            }
        }
        return text.toString();
    }

    /** Redacts complete lines, so that no secret is split between two writes. */
    private static final class Lines extends OutputStream {
        private final OutputStream out;
        private final UnaryOperator<String> redaction;
        private final ByteArrayOutputStream pending = new ByteArrayOutputStream();

        Lines(OutputStream out, UnaryOperator<String> redaction) {
            this.out = out;
            this.redaction = redaction;
        }

        @Override
        public void write(int octet) throws IOException {
            write(new byte[] {(byte) octet}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            int complete = length;
            while (complete > 0 && bytes[offset + complete - 1] != '\n') {
                complete--;
            }
            pending.write(bytes, offset, complete);
            if (complete > 0) {
                send();
            }
            pending.write(bytes, offset + complete, length - complete);
        }

        private void send() throws IOException {
            out.write(redact(pending.toByteArray(), redaction));
            pending.reset();
        }

        void finish() throws IOException {
            send();
            out.flush();
        }
    }
}
