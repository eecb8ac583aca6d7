package dev.myriarch.lib.redaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.TestRedactor;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The forms in which people write secrets into configurations, and what only looks like one. */
class SecretFormsTest {
    private static final SecretRedactor REDACTOR = TestRedactor.create();

    /** No pattern knows its form, but it looks drawn, as keys and tokens do. */
    private static final String DRAWN = "Zq07Mark8f3kLw9x";

    /** Somebody made it up. */
    private static final String CHOSEN = "correct-horse";

    /** Text that is no YAML is read line by line. */
    private static final String BROKEN = "\tbroken: [\n";

    private static void assertHidden(String form, String secret) {
        String config =
                "exporters:\n  some/1:\n    before: kept\n    %s\n    after: kept\n"
                        .formatted(form.replace("\n", "\n    ").replace("#", secret));
        for (String text : List.of(config, config + BROKEN)) {
            String redacted = REDACTOR.redactConfig(text);
            assertThat(redacted)
                    .doesNotContain(secret)
                    .contains("[REDACTED:", "before: kept", "after: kept");
            assertThat(REDACTOR.redactConfig(redacted)).isEqualTo(redacted);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                // settings with a name that says it
                "password: #",
                "api_key: #",
                "apiKey: \"#\"",
                "key_pem: \"#\"",
                "token: #",
                "access_token: #",
                "credentials: #",
                "passphrase: #",
                "community: #",
                "auth_password: #",
                "privacy_password: #",
                "client_secret: #",
                "license_key: #",
                "ingest_key: #",
                "secret_access_key: #",
                "access_key: #",
                "sas_token: #",
                "pwd: #",
                "pass: #",
                "cookie: \"sid=#\"",
                "session_key: #",
                "encryption_key: #",
                "bearer: #",
                "hmac: #",
                "pat: #",
                "userinfo: u:#",
                "key_file_content: #",
                "instrumentation_key: #",
                "account_key: #",
                "signingKey: #",
                "write-key: #",
                "key: #",
                "auth: #",
                "api_keys: [#, other]",
                "tokens:\n- #",
                // inside mappings
                "auth: {basic: {client_auth: {username: u, password: #}}}",
                "htpasswd: {inline: \"u:#\"}",
                "sasl: {username: a, password: #}",
                "splunk_hec:\n  token: \"#\"",
                "dynatrace: {api_token: #}",
                "api:\n  key: #",
                // headers
                "headers: {Authorization: \"Bearer #\"}",
                "headers:\n  x-honeycomb-team: #",
                "headers:\n  DD-API-KEY: #",
                "headers:\n  x-scope-orgid: #",
                "headers:\n  X-SF-Token: #",
                "headers:\n  api-key: #",
                "headers:\n  x-anything: #",
                "headers: {x-anything: #}",
                "headers:\n- name: x-anything\n  value: #",
                "headers: \"x-anything=#\"",
                "response_headers:\n  x-anything: #",
                "required_header:\n  key: x-anything\n  value: #",
                // addresses
                "endpoint: https://user:#@host/x",
                "endpoint: \"https://host/v1?api-key=#\"",
                "endpoint: \"https://host/v1?a=b&sig=#&c=d\"",
                "webhook: \"https://hooks.slack.com/services/T0/B0/#\"",
                // connection strings
                "dsn: \"postgres://u:#@h/db?sslmode=off\"",
                "datasource: \"user=u password=# host=h\"",
                "datasource: \"u:#@tcp(h:3306)/db\"",
                "connection_string: \"InstrumentationKey=#;IngestionEndpoint=https://x\"",
                "connection: \"DefaultEndpointsProtocol=https;AccountName=a;AccountKey=#;E=x\"",
                "connection: \"Endpoint=sb://x/;SharedAccessKeyName=a;SharedAccessKey=#\"",
                // PEM
                "private_key: |\n  -----BEGIN PRIVATE KEY-----\n  #\n  -----END PRIVATE KEY-----",
                "anything: |\n  -----BEGIN PRIVATE KEY-----\n  #\n  -----END PRIVATE KEY-----",
                // commands
                "command: \"curl -u user:# https://x\"",
                "command: \"curl --user 'user:#' https://x\"",
                "command: \"curl -H 'X-Anything: #' https://x\"",
                "command: \"bash -c 'curl -u user:# https://x'\"",
                "command: \"mysql -p#\"",
                "command: \"/usr/bin/mysqldump -u root -p# db\"",
                "command: \"sshpass -p # ssh host\"",
                "command: \"redis-cli -a # ping\"",
                "command: \"docker login -u me -p # host\"",
                "command: \"snmpwalk -v2c -c # host\"",
                "command: \"tool --token # run\"",
                "command: \"tool --session-key=# run\"",
                "command: \"API_TOKEN=# tool\"",
                "args: [--token, #]",
                "args: [\"--password=#\"]",
                "args: [\"--password=a #\"]",
                "args: [-u, \"user:#\"]",
                "args:\n- --api-key\n- #\n- --verbose",
                "command: [sshpass, -p, #, ssh, host]",
                // environment
                "env: {MYSQL_PWD: #}",
                "env: {DD_API_KEY: #}",
                "env: {OTEL_EXPORTER_OTLP_HEADERS: \"x-anything=#\"}",
                "env: [\"OTEL_EXPORTER_OTLP_HEADERS=x-anything=#\"]",
                "env: [{name: API_TOKEN, value: #}]",
                "env:\n- name: API_TOKEN\n  value: #",
                "env: [\"API_TOKEN=#\"]",
                // JSON in a text
                "body: '{\"password\": \"#\"}'",
                "body: '{\"headers\": {\"x-anything\": \"#\"}}'",
                "body: '{\"inner\": \"{\\\"session_key\\\": \\\"#\\\"}\"}'",
            })
    void secretIsHidden(String form) {
        assertHidden(form, DRAWN);
        assertHidden(form, CHOSEN);
    }

    /** Nothing names these, so only what looks drawn is found. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "endpoint: https://host/services/#",
                "endpoint: \"https://host/#/otlp\"",
                "endpoint: \"https://u:p@host/#/otlp?a=#\"",
                "endpoint: \"https://host/callback?code=#\"",
                "routing_key: #",
                "partition_key: #",
            })
    void drawnTextInAnAddressOrKeyIsHidden(String form) {
        assertHidden(form, DRAWN);
    }

    /** By the descriptions of the components; their names would not tell. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "exporters: {otlp: {tls: {ca_pem: #}}}\n",
                "receivers: {zipkin/2: {tls: {cert_pem: #}}}\n",
                "extensions:\n  health_check:\n    tls:\n      cert_pem: #\n",
            })
    void settingThatTheCollectorHidesIsHidden(String config) {
        for (String text : List.of(config, config + BROKEN)) {
            assertThat(REDACTOR.redactConfig(text.replace("#", CHOSEN)))
                    .doesNotContain(CHOSEN)
                    .contains("[REDACTED:");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "partition_key: traceID",
                "routing_key: service",
                "topic_from_metadata_key: tenant",
                "from_attribute: app.key",
                "public_key: abc",
                "metadata_keys: [tenant, region]",
                "keys: [host.name]",
                "monkey: banana",
                "primaryKey: id",
                "token_url: https://idp.example/token",
                "client_secret_file: /etc/secret",
                "password_file: /etc/password",
                "token: ${env:TOKEN}",
                "ingest_key: ${env:KEY}",
                "key_file: /etc/tls/server.key",
                "max_tokens: 100",
                "auth: {authenticator: basicauth/client}",
                "headers: {content-type: application/json}",
                "headers: {authorization: 'Bearer ${env:TOKEN}'}",
                "cors: {allowed_headers: [X-Custom]}",
                "include_headers: [User-Agent]",
                "compression: gzip",
                "endpoint: https://otlp.eu-west-1.example.com:4318/v1/opentelemetry-traces",
                "endpoint: https://host/api/v2/OpenTelemetryCollector/20261217T094000Z",
                "endpoint: https://host/agents/0198f2a4-3c11-7c3e-9d5a-0a1b2c3d4e5f",
                "actions: [{action: upsert, key: site.id, value: lab-7}]",
                "actions: [{action: hash, key: user.password}]",
                "statements: ['set(attributes[\"my_key\"], \"x\") where name == \"a\"']",
                "command: docker run -p 8080:80 -u 1000:1000 nginx",
                "command: tool --token-file /etc/token --verbose",
                "command: mysql -p orders",
                "args: [--config, /etc/otelcol/config.yaml]",
                "args: [-p, '8080']",
                "note: the option --token is required",
                "body: '{\"site\": \"lab\", \"partition_key\": \"a\"}'",
            })
    void harmlessValueStays(String setting) {
        String config =
                "exporters: {some: {%s}}\n"
                        .formatted(setting.replaceAll("^(\\w+): ([^{\\['].*)$", "$1: \"$2\""));
        String kept = REDACTOR.redactConfig(config);
        assertThat(kept).doesNotContain("REDACTED");
        assertThat(REDACTOR.redactConfig("exporters:\n  some:\n    " + setting + "\n" + BROKEN))
                .isEqualTo("exporters:\n  some:\n    " + setting + "\n" + BROKEN);
    }
}
