package dev.myriarch.myrctl.adopt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class SecretExtractorTest {
    @Test
    void replacesOnlyTheSecretPartOfAValue() {
        Source source =
                read(
                        """
                        receivers:
                          sqlquery: {datasource: "postgres://app:pw@db-7:5432/shop"}
                          redis: {password: 123456}
                          mysql: {password: "${env:MYSQL_PASSWORD:-fallback}"}
                        exporters:
                          otlphttp/eu: {headers: {Authorization: 'Bearer a"b$c'}}
                        """);

        assertThat(source.secrets().stream().map(ExtractedSecret::assignment))
                .containsExactly(
                        "SQLQUERY_DATASOURCE=\"app:pw\"",
                        "REDIS_PASSWORD=\"123456\"",
                        "MYSQL_PASSWORD_2=\"\\${env:MYSQL_PASSWORD:-fallback}\"",
                        "OTLPHTTP_EU_AUTHORIZATION=\"a\\\"b\\$c\"");
        assertThat(written(source))
                .contains(
                        "postgres://${env:SQLQUERY_DATASOURCE}@db-7:5432/shop",
                        "Bearer ${env:OTLPHTTP_EU_AUTHORIZATION}");
    }

    @Test
    void removesSecretsFromCommentsAndCopies() {
        Source source =
                read(
                        """
                        # Log in with hunter189.
                        receivers:
                          postgresql:
                            # password: the-old-one
                            password: hunter189 # was hunter189
                            username: monitor
                        processors:
                          transform: {log_statements: ['replace_pattern(body, "hunter189", "x")']}
                        """);

        assertThat(source.about() + written(source))
                .doesNotContain("hunter189", "the-old-one")
                .contains("replace_pattern(body, \"${env:TRANSFORM_LOG_STATEMENTS}\"", "monitor");
    }

    @Test
    void givesACopyOfAPasswordItsOwnVariableAndANote() {
        Source source = read("receivers: {postgresql: {username: monitor01, password: monitor01}}");

        assertThat(written(source))
                .contains(
                        "username: ${env:POSTGRESQL_USERNAME}",
                        "password: ${env:POSTGRESQL_PASSWORD}");
        assertThat(source.notes())
                .singleElement()
                .asString()
                .contains("username and receivers::postgresql::password contain the same secret");
    }

    @Test
    void keepsReferencesTenantsCertificatesAndComponentsNamedAfterSecrets() {
        Source source =
                read(
                        """
                        receivers:
                          filelog/token-service: {include: [/var/log/a.log]}
                        exporters:
                          otlphttp:
                            headers: {Dd-Protocol: otlp, X-Scope-OrgID: shop, Authorization: "Api-Token ${env:T}"}
                            tls: {ca_pem: "-----BEGIN CERTIFICATE-----\\nAAAA\\n-----END CERTIFICATE-----"}
                        service:
                          pipelines: {logs/secret: {receivers: [filelog/token-service]}}
                        """);

        assertThat(source.secrets()).isEqualTo(List.of());
    }

    @Test
    void warnsOfATextThatTheCollectorMayReadAsANumber() {
        assertThat(read("receivers: {redis: {password: '0123'}}").notes())
                .singleElement()
                .asString()
                .contains("receivers::redis::password looks like a number");
        assertThat(read("receivers: {redis: {password: 'x0123'}}").notes()).isEmpty();
    }

    private static Source read(String text) {
        return SourceReader.read("a.yaml", text.getBytes(UTF_8)).sources().getFirst();
    }

    private static String written(Source source) {
        return String.join("\n", PartWriter.configuration(source.configuration(), Set.of()));
    }
}
