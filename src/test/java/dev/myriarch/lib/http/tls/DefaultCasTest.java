package dev.myriarch.lib.http.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.TestCertificate;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DefaultCasTest {
    @TempDir private Path folder;

    @Test
    void trustsTheSystemsBundleInAdditionToJavasCas() {
        TestCertificate company = TestCertificate.authority("Company");
        Path bundle = company.writeCertificate(folder, "bundle");

        CaBundle trusted = DefaultCas.withSystem(Map.of("SSL_CERT_FILE", bundle.toString()));

        assertThat(trusted.verifies(List.of(company.issueFor("git").certificate()))).isTrue();
        assertThat(trusted.certificates()).containsAll(DefaultCas.ofJava().certificates());
        assertThat(
                        trusted.verifies(
                                List.of(
                                        TestCertificate.authority("Other")
                                                .issueFor("git")
                                                .certificate())))
                .isFalse();
    }

    @Test
    void unusableBundleLeavesJavasCas() {
        assertThat(
                        DefaultCas.withSystem(
                                        Map.of(
                                                "SSL_CERT_FILE",
                                                folder.resolve("missing").toString()))
                                .certificates())
                .containsExactlyInAnyOrderElementsOf(DefaultCas.ofJava().certificates());
    }
}
