package dev.myriarch.platform.system;

import java.net.URI;
import java.time.Instant;
import java.util.Objects;

/**
 * This server.
 *
 * @param replica id of this replica
 * @param publicUrl where people reach it, http or https
 * @param opampEndpoint the URL that agents connect to
 */
public record ServerIdentity(
        String replica, String version, URI publicUrl, String opampEndpoint, Instant startedAt) {
    public ServerIdentity {
        Objects.requireNonNull(replica, "replica");
        Objects.requireNonNull(version, "version");
        Objects.requireNonNull(startedAt, "startedAt");
        if (!"http".equals(publicUrl.getScheme()) && !"https".equals(publicUrl.getScheme())) {
            throw new IllegalArgumentException("the public URL is not http or https: " + publicUrl);
        }
    }

    /** The URL with ws for http and wss for https, and the OpAMP path below it. */
    public static String opampEndpoint(URI publicUrl, String opampPath) {
        String text = publicUrl.toString();
        String base = text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
        return base.replaceFirst("^http", "ws") + opampPath;
    }
}
