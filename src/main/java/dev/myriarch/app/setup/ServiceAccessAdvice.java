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
            return Files.isReadable(stored)
                    ? Optional.of(forRootOnly(stored, directory))
                    : Optional.empty();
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

    private static String forRootOnly(Path file, SettingsDirectory directory) {
        String start = "root can read it, but the service has its own user";
        String credential = SettingsDirectory.CREDENTIALS + file.getFileName();
        if (directory.secrets().equals(file.getParent())) {
            return "%s: name it as %s".formatted(start, credential);
        }
        String asSecret =
                "copy a secret to %s and name it as %s".formatted(directory.secrets(), credential);
        return directory.root().equals(file.getParent()) && !Files.isSymbolicLink(file)
                ? "%s: %s; if it is no secret, run chmod o+r %s".formatted(start, asSecret, file)
                : "%s and no access to /root, /home or /tmp: %s; if it is no secret, copy it to %s with mode 644"
                        .formatted(start, asSecret, directory.root());
    }
}
