package dev.myriarch.app.setup;

import dev.myriarch.lib.base.output.ShellWords;
import dev.myriarch.lib.http.tls.PemFile;
import java.net.URI;
import java.security.cert.X509Certificate;

/**
 * What init prints at its end. It names the password's file, because output often goes to a log.
 */
final class SignInInstructions {
    private SignInInstructions() {}

    static String of(SettingsDirectory directory, URI url, boolean hasPrivateCa) {
        String start =
                directory.isForUnit()
                        ? "systemctl enable --now myriarchd"
                        : "myriarchd serve --config " + word(directory, SetupFile.SETTINGS);
        String password =
                directory.has(SetupFile.ADMIN_PASSWORD)
                        ? "Store this password, then delete its file:\n  cat "
                                + word(directory, SetupFile.ADMIN_PASSWORD)
                        : "The password is unchanged.";
        String login =
                "myrctl login %s --token-file %s"
                        .formatted(
                                ShellWords.quote(url.toString()),
                                word(directory, SetupFile.API_TOKEN));
        return "\nStart the server:\n  %s\nSign in at %s as admin. %s\n%sOr use the command line:\n  %s%s"
                .formatted(
                        start,
                        url,
                        password,
                        hasPrivateCa ? trust(directory) : "",
                        login,
                        hasPrivateCa ? " --ca-file " + word(directory, SetupFile.CA) : "");
    }

    private static String trust(SettingsDirectory directory) {
        X509Certificate server =
                PemFile.read(directory.path(SetupFile.TLS_CERTIFICATE)).certificates().getFirst();
        return "If your browser warns, import %s, or compare the certificate's SHA-256 fingerprint:\n  %s\n"
                .formatted(directory.path(SetupFile.CA), ServerCertificates.fingerprint(server));
    }

    private static String word(SettingsDirectory directory, SetupFile file) {
        return ShellWords.quote(directory.path(file).toString());
    }
}
