package dev.myriarch.lib.http.protocol;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Heads of requests that we send (RFC 9112 section 3). */
public final class RequestText {
    private static final Set<String> OWN_FIELDS =
            Set.of("host", "connection", "content-length", "transfer-encoding", "expect", "te");

    private RequestText() {}

    /**
     * The request line and all fields.
     *
     * @param target what stands in the request line: {@link #target}, or an address for a proxy
     * @param uri http or https, without user and fragment; gives the host
     * @param own fields that this client answers for, such as Connection and Content-Length
     * @param fields others, which may come from outside
     * @throws IllegalArgumentException for an address or fields that cannot be sent
     */
    public static byte[] head(
            String method,
            String target,
            URI uri,
            Map<String, String> own,
            Map<String, String> fields) {
        if (uri.getHost() == null || uri.getRawUserInfo() != null || uri.getRawFragment() != null) {
            throw new IllegalArgumentException(
                    "the address must have a host, and neither a user nor a fragment");
        }
        if (!HttpCharacters.isToken(method) || !target.chars().allMatch(c -> c > ' ' && c < 0x7F)) {
            throw new IllegalArgumentException("the address has characters that are not encoded");
        }
        String port = uri.getPort() < 0 ? "" : ":" + uri.getPort();
        StringBuilder text = new StringBuilder(256);
        text.append(method).append(' ').append(target).append(" HTTP/1.1\r\n");
        text.append("Host: ").append(uri.getHost()).append(port).append("\r\n");
        own.forEach((name, value) -> text.append(name).append(": ").append(value).append("\r\n"));
        fields.forEach((name, value) -> addField(text, name, value));
        return text.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Path and query of an address. */
    public static String target(URI uri) {
        String path = uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
        return uri.getRawQuery() == null ? path : path + "?" + uri.getRawQuery();
    }

    private static void addField(StringBuilder text, String name, String value) {
        if (!HttpCharacters.isToken(name)
                || !HttpCharacters.isFieldValue(value)
                || OWN_FIELDS.contains(name.toLowerCase(Locale.ROOT))) {
            throw new IllegalArgumentException("a header that cannot be sent: " + name);
        }
        text.append(name).append(": ").append(value).append("\r\n");
    }
}
