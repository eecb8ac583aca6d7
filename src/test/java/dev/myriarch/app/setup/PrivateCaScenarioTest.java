package dev.myriarch.app.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.app.cli.CommandRun;
import dev.myriarch.lib.http.tls.CaBundle;
import dev.myriarch.lib.http.tls.CertifiedKey;
import dev.myriarch.testing.Skip;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** OpenSSL judges the certificates, because Java ignores the name constraints of a root. */
final class PrivateCaScenarioTest {
    private static final List<String> HOSTS =
            List.of(
                    "myriarch.example.com",
                    "example.com",
                    "fleet",
                    "10.20.0.5",
                    "10.20.0.6",
                    "fd00::5");

    @TempDir private Path folder;
    private final Instant now = Instant.now();

    @Test
    void caVouchesOnlyForItsOwnHost() throws IOException {
        for (String own : List.of("myriarch.example.com", "fleet", "10.20.0.5", "fd00::5")) {
            PrivateCa ca = PrivateCa.create(own, now);
            for (String host : HOSTS) {
                CertifiedKey server = ca.issue(host, now);
                ServerCertificates.requireValidFor(host, server.certificate(), now);
                assertThat(verify(ca, server))
                        .as("%s by the CA of %s", host, own)
                        .contains(host.equals(own) ? ": OK" : "subtree violation");
            }
        }
    }

    @Test
    void renewsAnExpiredCertificateUntilTheCaExpires() throws IOException {
        Instant past = now.minus(Duration.ofDays(3000));
        PrivateCa ca = PrivateCa.create("fleet", past);
        CertifiedKey old = ca.issue("fleet", past);
        SettingsDirectory directory = SettingsDirectory.at(folder.resolve("etc"));
        directory.create(
                Map.of(
                        SetupFile.CA,
                        ServerCertificates.pem(ca.identity().chain()),
                        SetupFile.CA_KEY,
                        ServerCertificates.keyPem(ca.identity()),
                        SetupFile.TLS_CERTIFICATE,
                        ServerCertificates.pem(old.chain()),
                        SetupFile.TLS_KEY,
                        ServerCertificates.keyPem(old)));
        assertThatThrownBy(
                        () -> ServerCertificates.requireValidFor("fleet", old.certificate(), now))
                .hasMessageContaining("renew it");

        assertThat(CommandRun.of("renew-certificate", "--dir=" + directory.root()).code()).isZero();

        assertThat(
                        verify(
                                ca,
                                ServerCertificates.read(
                                        directory.path(SetupFile.TLS_CERTIFICATE),
                                        directory.path(SetupFile.TLS_KEY))))
                .contains(": OK");
        assertThat(CommandRun.of("renew-certificate", "--dir=" + directory.root()).err())
                .contains("move the hosts to a new CA");
    }

    private String verify(PrivateCa ca, CertifiedKey server) throws IOException {
        Files.writeString(folder.resolve("ca.crt"), new CaBundle(ca.identity().chain()).pem());
        Files.writeString(folder.resolve("tls.crt"), new CaBundle(server.chain()).pem());
        Process process =
                new ProcessBuilder(
                                Skip.unlessInstalled("openssl", getClass()).toString(),
                                "verify",
                                "-x509_strict",
                                "-purpose",
                                "sslserver",
                                "-CAfile",
                                "ca.crt",
                                "tls.crt")
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
