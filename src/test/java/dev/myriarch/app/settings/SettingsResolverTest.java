package dev.myriarch.app.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.myriarch.app.serverconfig.Config;
import dev.myriarch.app.serverconfig.ConfigLoader;
import dev.myriarch.app.serverconfig.Mode;
import dev.myriarch.delivery.executor.ExecutorSecrets;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.http.protocol.HttpLimits;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsResolverTest {
    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource({"false, false, true", "true, false, false", "true, true, true"})
    void besideAnIdentityProviderTheAdministratorOfTheSettingsStaysOnlyIfKept(
            boolean oidc, boolean keep, boolean signsIn) throws IOException {
        Path token = Files.writeString(folder.resolve("token"), "t".repeat(32));
        Config config =
                new ConfigLoader(Mode.DEVELOPMENT, Map.of())
                        .load(
                                """
                                auth:
                                  bootstrapAdmin: {enabled: true, tokenFile: %s, keepWithOidc: %s}
                                  oidc:
                                    enabled: %s
                                    issuerUrl: https://id.example
                                    clientId: myriarch
                                    clientSecret: secret
                                    roleMapping: {admin: [ops]}
                                """
                                        .formatted(token, keep, oidc));

        assertThat(resolve(config).auth().bootstrapAdmin().isPresent()).isEqualTo(signsIn);
    }

    @Test
    void twoListenersSplitTheSlotsOfOne() {
        HttpLimits alone =
                new SettingsResolver(new ConfigLoader(Mode.DEVELOPMENT, Map.of()).load("{}"))
                        .limits();
        SettingsResolver two =
                new SettingsResolver(
                        new ConfigLoader(Mode.DEVELOPMENT, Map.of())
                                .load("opamp: {listenAddr: \":4320\", onMainListener: false}"));

        assertThat(two.limits().connections().max() + two.agentLimits().connections().max())
                .isBetween(alone.connections().max() - 1, alone.connections().max());
        assertThat(two.limits().preUpgrade().max()).isEqualTo(alone.preUpgrade().max() / 2);
        assertThat(two.agentLimits().preUpgrade().reserved())
                .isEqualTo(alone.preUpgrade().reserved());
        assertThat(two.agentLimits().preUpgrade().polling())
                .isEqualTo(alone.preUpgrade().polling());
    }

    @Test
    void whileBothListenersServeHostsEachHasRoomForAllAgentsAndItsOtherConnections() {
        Config config =
                new ConfigLoader(Mode.DEVELOPMENT, Map.of())
                        .load("opamp: {listenAddr: \":4320\", maxConnectionsPerReplica: 1000000}");
        SettingsResolver both = new SettingsResolver(config);
        int admitted = ConnectionLimits.of(config).agents();

        assertThat(both.limits().upgradeSlots()).isGreaterThanOrEqualTo(admitted);
        assertThat(both.agentLimits().upgradeSlots()).isGreaterThanOrEqualTo(admitted);
    }

    private static ServerSettings resolve(Config config) {
        return new SettingsResolver(config)
                .resolve(
                        URI.create("http://localhost:8080"),
                        new Secret("a long enough one"),
                        Optional.empty());
    }

    @Test
    void aNamedSecretIsBoundToItsHostsWhereverItLies() {
        Config config =
                new ConfigLoader(Mode.DEVELOPMENT, Map.of())
                        .load(
                                """
                                executors:
                                  secrets:
                                    hook: {env: MYRIARCH_EXEC_HOOK, allowedHosts: [one.example.com]}
                                    awx: {file: /run/secrets/awx, allowedHosts: [awx.example.com]}
                                  secretEnvHosts:
                                    MYRIARCH_EXEC_HOOK: [two.example.com]
                                """);

        ExecutorSecrets.Rules rules = resolve(config).rollouts().executors().secrets();

        assertThat(rules.variableHosts().get("MYRIARCH_EXEC_HOOK"))
                .containsExactly("two.example.com", "one.example.com");
        assertThat(rules.fileHosts().get("/run/secrets/awx")).containsExactly("awx.example.com");
    }

    @Test
    void headersOfTheOtlpReceiverAreReadLineByLine() throws IOException {
        Path headers =
                Files.writeString(
                        folder.resolve("headers"), "Authorization: Bearer a:b\nX-Tenant: edge\n");
        assertThat(resolve(otlp(headers, "[logs]")).otlp().orElseThrow().headers().get())
                .containsOnly(entry("Authorization", "Bearer a:b"), entry("X-Tenant", "edge"));

        Path wrong = Files.writeString(folder.resolve("wrong"), "X-Tenant: edge\nsecret");
        Config config = otlp(wrong, "[logs]");
        assertThatThrownBy(() -> resolve(config))
                .hasMessageContaining("line 2 of " + wrong)
                .hasMessageNotContaining("secret");
    }

    @Test
    void anUnknownOtlpSignalIsAnError() {
        assertThatThrownBy(() -> otlp(folder, "[profiles]"))
                .hasMessageContaining("\"profiles\" is not one of metrics, traces, logs");
    }

    private static Config otlp(Path headers, String signals) {
        return new ConfigLoader(Mode.DEVELOPMENT, Map.of())
                .load(
                        """
                        telemetry:
                          otlp: {endpoint: "https://otel.example", headersFile: "%s", signals: %s}
                        """
                                .formatted(headers, signals));
    }
}
