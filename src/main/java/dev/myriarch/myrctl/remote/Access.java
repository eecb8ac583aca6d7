package dev.myriarch.myrctl.remote;

import dev.myriarch.lib.base.Secret;
import java.net.URI;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * How to reach a server.
 *
 * @param server its public URL
 * @param caFile authorities that are trusted instead of those of the JDK
 */
public record Access(URI server, Secret token, Optional<Path> caFile) {
    public Access {
        Objects.requireNonNull(token, "token");
        Objects.requireNonNull(caFile, "caFile");
        boolean isWeb = "http".equals(server.getScheme()) || "https".equals(server.getScheme());
        if (!isWeb || server.getHost() == null) {
            throw new RemoteException(
                    RemoteException.Kind.TROUBLE,
                    "\"%s\" is not a server URL such as https://myriarch.example"
                            .formatted(server));
        }
    }

    /** Whether the token travels so that others on the way can read it. */
    public boolean isOpen() {
        return "http".equals(server.getScheme()) && !isLoopback();
    }

    public boolean isLoopback() {
        return server.getHost().matches("(?i)localhost|127(\\.\\d+){3}|\\[::1]");
    }
}
