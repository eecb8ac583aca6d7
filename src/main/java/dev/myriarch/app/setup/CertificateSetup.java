package dev.myriarch.app.setup;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.http.tls.CaBundle;
import dev.myriarch.lib.http.tls.CertifiedKey;
import dev.myriarch.lib.http.tls.TlsContexts;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Tests the user's certificate, or creates one with a private CA. */
final class CertificateSetup {
    private static final List<SetupFile> GENERATED =
            List.of(SetupFile.CA_KEY, SetupFile.CA, SetupFile.TLS_KEY, SetupFile.TLS_CERTIFICATE);

    @Option(names = "--private-ca", description = "Creates a CA, and a certificate for the URL.")
    private boolean privateCa;

    @Option(
            names = "--cert-file",
            paramLabel = "FILE",
            description = "Your certificate for the URL, with its intermediates.")
    private @Nullable String certificateFile;

    @Option(names = "--key-file", paramLabel = "FILE", description = "Its private key.")
    private @Nullable String keyFile;

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description = "Its CA's certificate, unless the CA is public.")
    private @Nullable String caFile;

    boolean isGiven() {
        return privateCa || (certificateFile != null && keyFile != null);
    }

    boolean hasConflict() {
        return privateCa && namesFiles();
    }

    private boolean namesFiles() {
        return certificateFile != null || keyFile != null || caFile != null;
    }

    /**
     * @param files to write
     * @param renewal instructions for a copied certificate
     */
    record Result(Map<SetupFile, Secret> files, Optional<String> renewal) {}

    Result run(SetupDialog dialog, SettingsDirectory directory, String host, Instant now) {
        Map<SetupFile, Secret> files = new EnumMap<>(SetupFile.class);
        CertifiedKey server;
        Optional<String> renewal = Optional.empty();
        if (dialog.confirm(
                "Create a private CA and a certificate?",
                privateCa,
                namesFiles(),
                "pass --private-ca, or --cert-file and --key-file")) {
            // Reuse the CA and the certificate if an interrupted run has written them.
            boolean exists = GENERATED.stream().allMatch(directory::has);
            PrivateCa ca =
                    exists
                            ? new PrivateCa(
                                    ServerCertificates.read(
                                            directory.path(SetupFile.CA),
                                            directory.path(SetupFile.CA_KEY)))
                            : PrivateCa.create(host, now);
            server =
                    exists
                            ? ServerCertificates.read(
                                    directory.path(SetupFile.TLS_CERTIFICATE),
                                    directory.path(SetupFile.TLS_KEY))
                            : ca.issue(host, now);
            ServerCertificates.requireValidFor(host, server.certificate(), now);
            files.put(SetupFile.CA_KEY, ServerCertificates.keyPem(ca.identity()));
            files.put(SetupFile.CA, requireIssuer(new CaBundle(ca.identity().chain()), server));
        } else {
            Path certificate =
                    dialog.path(
                            dialog.required(
                                    "Certificate file", certificateFile, "", "pass --cert-file"));
            Path key = dialog.path(dialog.required("Key file", keyFile, "", "pass --key-file"));
            server = ServerCertificates.read(certificate, key);
            renewal =
                    Optional.of(
                            RenewalInstructions.of(
                                    directory,
                                    certificate.toAbsolutePath().normalize(),
                                    key.toAbsolutePath().normalize()));
            ServerCertificates.requireValidFor(host, server.certificate(), now);
            if (caFile != null || !ServerCertificates.hasPublicCa(server)) {
                files.put(SetupFile.CA, requireIssuer(askForCa(dialog), server));
            }
        }
        files.put(SetupFile.TLS_KEY, ServerCertificates.keyPem(server));
        files.put(SetupFile.TLS_CERTIFICATE, ServerCertificates.pem(server.chain()));
        directory.requireNoConflict(files);
        dialog.passed(
                "the certificate is valid for %s until %s"
                        .formatted(host, ServerCertificates.expiry(server.certificate())));
        return new Result(files, renewal);
    }

    private CaBundle askForCa(SetupDialog dialog) {
        Path file =
                dialog.path(
                        dialog.required(
                                "Certificate file of its private CA",
                                caFile,
                                "",
                                "it has no chain to a public CA: append the intermediates to --cert-file, or pass a private CA as --ca-file"));
        // Rejects a certificate that is not a CA's, as the hosts' updater does.
        TlsContexts.client(file);
        return CaBundle.readForHosts(file);
    }

    private static Secret requireIssuer(CaBundle ca, CertifiedKey server) {
        if (!ca.verifies(server.chain())) {
            throw new StartupException(
                    "that CA has not issued it for a TLS server: check --ca-file, and append the intermediates to --cert-file");
        }
        return ServerCertificates.pem(ca.certificates());
    }
}
