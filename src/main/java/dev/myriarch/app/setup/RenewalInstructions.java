package dev.myriarch.app.setup;

import dev.myriarch.lib.base.output.ShellWords;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What init prints about the renewal of a certificate that it has copied. Pure. */
final class RenewalInstructions {
    /** The groups are certbot's configuration directory and the certificate's name. */
    private static final Pattern CERTBOT_FILE =
            Pattern.compile("(.*)/live/([^/]+)/(?:fullchain|cert)\\.pem");

    private RenewalInstructions() {}

    static String of(SettingsDirectory directory, Path certificate, Path key) {
        Matcher certbot = CERTBOT_FILE.matcher(certificate.toString());
        if (!certbot.matches()) {
            return "\nThe server has a copy of the certificate. After each renewal, run:\n"
                    + commands(directory, word(certificate), word(key)).indent(2).stripTrailing();
        }
        String hook = ShellWords.quote(certbot.group(1) + "/renewal-hooks/deploy/myriarchd");
        // Not indented, so that it can be pasted. certbot runs a hook for each of its certificates.
        return """

        The server has a copy of the certificate. For certbot's renewals to reach it, install this hook:
        install -D /dev/stdin %s <<'END'
        #!/bin/sh -e
        [ "$RENEWED_LINEAGE" = %s ] || exit 0
        %s
        END\
        """
                .formatted(
                        hook,
                        ShellWords.quote(certbot.group(1) + "/live/" + certbot.group(2)),
                        commands(
                                directory,
                                "\"$RENEWED_LINEAGE/fullchain.pem\"",
                                "\"$RENEWED_LINEAGE/privkey.pem\""));
    }

    /** Without the unit, the server reloads a changed certificate. */
    private static String commands(SettingsDirectory directory, String certificate, String key) {
        String renew =
                "myriarchd renew-certificate --cert-file %s --key-file %s"
                        .formatted(certificate, key);
        return directory.isForUnit()
                ? renew + "\nsystemctl try-restart myriarchd"
                : renew + " --dir " + word(directory.root());
    }

    private static String word(Path path) {
        return ShellWords.quote(path.toString());
    }
}
