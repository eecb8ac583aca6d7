package dev.myriarch.lib.outbound;

import java.net.URI;
import java.time.Duration;
import java.util.Map;

/**
 * A request to somebody else.
 *
 * @param uri http or https, without user and fragment
 * @param headers by name, without those of the connection and the length
 * @param body empty for none
 */
public record HttpCall(
        String method, URI uri, Map<String, String> headers, byte[] body, Limits limits) {
    public HttpCall {
        headers = Map.copyOf(headers);
    }

    /**
     * Bounds of a call.
     *
     * @param time for everything, redirects and the body of the answer included
     * @param answerBytes that the body of the answer may have
     * @param redirects that are followed; only GET is, and never from https to http
     * @param silence of the other side after which the call ends
     */
    public record Limits(Duration time, long answerBytes, int redirects, Duration silence) {
        /** Silent as long as it likes within the time. */
        public Limits(Duration time, long answerBytes, int redirects) {
            this(time, answerBytes, redirects, time);
        }
    }

    /** Asks for something. */
    public static HttpCall get(URI uri, Map<String, String> headers, Limits limits) {
        return new HttpCall("GET", uri, headers, new byte[0], limits);
    }

    /** Sends something; the headers name its Content-Type. */
    public static HttpCall post(URI uri, Map<String, String> headers, byte[] body, Limits limits) {
        return new HttpCall("POST", uri, headers, body, limits);
    }
}
