package dev.myriarch.app.setup;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.tls.CaBundle;
import dev.myriarch.lib.http.tls.CertifiedKey;
import dev.myriarch.lib.settings.SettingsYaml;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Installs a certificate from another CA than init's. It runs unattended in a renewal hook, so it
 * rejects a certificate that would disconnect the hosts.
 */
final class CertificateReplacement {
    private static final Pattern HOST =
            Pattern.compile("(?i)https://(?:\\[([^\\]]+)]|([\\w.-]+))(?:[:/].*)?");

    private CertificateReplacement() {}

    static X509Certificate install(SettingsDirectory directory, CertifiedKey renewed, Instant now) {
        Value server =
                SettingsYaml.parse(SettingsYaml.read(directory.path(SetupFile.SETTINGS)))
                        .map(settings -> settings.toValue().at("server"))
                        .orElse(Value.ofNull());
        try {
            ServerCertificates.requireCurrent(renewed.certificate(), now);
            host(server)
                    .ifPresent(host -> ServerCertificates.requireName(host, renewed.certificate()));
            requireTrusted(directory, renewed);
            requireUsed(directory, server);
        } catch (StartupException e) {
            throw new StartupException("the certificate was not installed: " + e.getMessage(), e);
        }
        directory.replace(SetupFile.TLS_KEY, ServerCertificates.keyPem(renewed));
        directory.replace(SetupFile.TLS_CERTIFICATE, ServerCertificates.pem(renewed.chain()));
        return renewed.certificate();
    }

    /** Empty if a variable sets it: a hook does not have the service's variables. */
    private static Optional<String> host(Value server) {
        return text(server.at("publicUrl"))
                .map(HOST::matcher)
                .filter(Matcher::matches)
                .map(url -> url.group(1) == null ? url.group(2) : url.group(1));
    }

    private static void requireTrusted(SettingsDirectory directory, CertifiedKey renewed) {
        Path file = directory.path(SetupFile.CA);
        boolean isPrivate = directory.has(SetupFile.CA);
        boolean isTrusted =
                isPrivate
                        ? CaBundle.read(file).verifies(renewed.chain())
                        : ServerCertificates.hasPublicCa(renewed);
        if (!isTrusted) {
            throw new StartupException(
                    "it has no chain to %s: append its intermediates, or if the hosts already trust its CA, add that to %s"
                            .formatted(isPrivate ? "the server's CA" : "a public CA", file));
        }
    }

    private static void requireUsed(SettingsDirectory directory, Value server) {
        String expected = directory.serverPath(SetupFile.TLS_CERTIFICATE);
        Optional<String> named = text(server.at("tls").at("certFile"));
        if (named.filter(file -> !file.contains("${") && !file.equals(expected)).isPresent()) {
            throw new StartupException(
                    "the server would not use it: set server.tls.certFile to %s and keyFile to %s"
                            .formatted(expected, directory.serverPath(SetupFile.TLS_KEY)));
        }
    }

    private static Optional<String> text(Value value) {
        return value instanceof Value.Text(String text) ? Optional.of(text) : Optional.empty();
    }
}
