package dev.myriarch.app.setup;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Explains why the service cannot read a file, from what root sees. */
final class ServiceAccessAdvice {
    private static final Pattern UNREADABLE =
            Pattern.compile("(?<!\\S)(/[^\\s:]+):? (?:does not exist|cannot be read)");
    private static final String CERTBOT = "docs/operate/network.md#renew-with-certbot";

    private ServiceAccessAdvice() {}

    /** Returns the error, with advice if it is about such a file. */
    static String addTo(String error, SettingsDirectory directory) {
        Optional<MatchResult> found = UNREADABLE.matcher(error).results().findFirst();
        return found.flatMap(match -> advice(match.group(1), directory))
                .map(advice ->
                        error
                                + "; "
                                + advice
                                + (error.startsWith("server.tls")
                                        ? "; for certbot, see " + CERTBOT
                                        : ""))
                .orElse(error);
    }

    private static Optional<String> advice(String named, SettingsDirectory directory) {
        Path stored = Path.of(directory.withStoredPaths(named));
        if (stored.equals(Path.of(named))) {
            return Optional.of(
                            "root can read it, but the service has its own user and no access to /root, /home or /tmp: copy it to %s, or a secret to %s/secrets"
                                    .formatted(directory.root(), directory.root()))
                    .filter(_ -> Files.isReadable(stored));
        }
        if (Files.isSymbolicLink(stored)) {
            return Optional.of(
                    stored + " is a symbolic link, which systemd skips: replace it with a copy");
        }
        return Optional.of(
                Files.exists(stored)
                        ? "systemd does not pass %s to the service: use only letters, digits, dots and dashes in its name"
                                .formatted(stored)
                        : "create " + stored);
    }
}
