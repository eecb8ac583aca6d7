package dev.myriarch.app.setup;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.http.tls.CertifiedKey;
import dev.myriarch.lib.http.tls.TlsFileException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Renews the certificate of a {@link PrivateCa}. The key stays, so only one file changes. */
@Command(
        name = "renew-certificate",
        description = "Renews the server's certificate with the private CA that init created.",
        mixinStandardHelpOptions = true)
public final class RenewCertificateCommand implements Callable<Integer> {
    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Directory that init wrote (default: /etc/myriarch).")
    private Path root = SettingsDirectory.OF_UNIT;

    @Spec private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        try {
            X509Certificate renewed = renew(SettingsDirectory.at(root), Instant.now());
            Objects.requireNonNull(spec)
                    .commandLine()
                    .getOut()
                    .printf(
                            "renewed until %s; to use it, run: systemctl restart myriarchd%n",
                            ServerCertificates.expiry(renewed));
            return 0;
        } catch (TlsFileException e) {
            throw new StartupException(String.valueOf(e.getMessage()), e);
        }
    }

    private static X509Certificate renew(SettingsDirectory directory, Instant now) {
        if (!directory.has(SetupFile.CA_KEY)) {
            throw new StartupException(
                    "%s does not exist: put it back, or renew the certificate with the CA that issued it"
                            .formatted(directory.path(SetupFile.CA_KEY)));
        }
        CertifiedKey ca =
                ServerCertificates.read(
                        directory.path(SetupFile.CA), directory.path(SetupFile.CA_KEY));
        X509Certificate old =
                ServerCertificates.read(
                                directory.path(SetupFile.TLS_CERTIFICATE),
                                directory.path(SetupFile.TLS_KEY))
                        .certificate();
        List<String> names = ServerCertificates.names(old);
        if (names.size() != 1
                || !old.getIssuerX500Principal()
                        .equals(ca.certificate().getSubjectX500Principal())) {
            throw new StartupException(
                    "init did not create the server's certificate: renew it with the CA that issued it");
        }
        Instant caEnd = ca.certificate().getNotAfter().toInstant();
        if (!caEnd.isAfter(now) || !caEnd.isAfter(old.getNotAfter().toInstant())) {
            throw new StartupException(
                    "the CA is valid only until %s: move the hosts to a new CA, see docs/operate/runbooks.md#replace-the-ca"
                            .formatted(caEnd));
        }
        List<X509Certificate> chain =
                new PrivateCa(ca).certify(old.getPublicKey(), names.getFirst(), now);
        directory.replace(SetupFile.TLS_CERTIFICATE, ServerCertificates.pem(chain));
        return chain.getFirst();
    }
}
