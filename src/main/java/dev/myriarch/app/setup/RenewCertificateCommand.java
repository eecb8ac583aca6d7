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
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Renews the certificate of a {@link PrivateCa}, or runs a {@link CertificateReplacement}. */
@Command(
        name = "renew-certificate",
        description =
                "Renews the server's certificate with the private CA that init created, or checks and installs one that your CA has renewed.",
        mixinStandardHelpOptions = true)
public final class RenewCertificateCommand implements Callable<Integer> {
    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Directory that init wrote (default: /etc/myriarch).")
    private Path root = SettingsDirectory.OF_UNIT;

    @Option(
            names = "--cert-file",
            paramLabel = "FILE",
            description = "Your renewed certificate, with its intermediates.")
    private @Nullable Path certificateFile;

    @Option(names = "--key-file", paramLabel = "FILE", description = "Its private key.")
    private @Nullable Path keyFile;

    @Spec private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        CommandLine commandLine = Objects.requireNonNull(spec).commandLine();
        if ((certificateFile == null) != (keyFile == null)) {
            throw new CommandLine.ParameterException(
                    commandLine, "pass both --cert-file and --key-file");
        }
        SettingsDirectory directory = SettingsDirectory.at(root);
        try {
            X509Certificate renewed =
                    certificateFile == null || keyFile == null
                            ? renew(directory, Instant.now())
                            : CertificateReplacement.install(
                                    directory,
                                    ServerCertificates.read(certificateFile, keyFile),
                                    Instant.now());
            commandLine
                    .getOut()
                    .printf(
                            "renewed until %s; to use it, run: systemctl restart myriarchd%n",
                            ServerCertificates.expiry(renewed));
            return 0;
        } catch (TlsFileException e) {
            throw new StartupException(String.valueOf(e.getMessage()), e);
        }
    }

    /** The key stays, so only one file changes. */
    private static X509Certificate renew(SettingsDirectory directory, Instant now) {
        if (!directory.has(SetupFile.CA_KEY)) {
            throw new StartupException(
                    "%s does not exist: put it back, or renew the certificate with the CA that issued it, and pass --cert-file and --key-file"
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
                    "init did not create the server's certificate: renew it with the CA that issued it, and pass --cert-file and --key-file");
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
