package dev.myriarch.app.serverconfig;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.settings.Setting;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The reference's table of when each file is read. A new file setting fails until it has a row. */
final class FileSettingsTable {
    private static final String RESTART = "**at a restart**";
    private static final String USE = "at the next use";
    private static final String TLS = "within a second, for new connections";

    private static final Map<String, String> READ =
            Map.ofEntries(
                    entry("server.tls.certFile", TLS),
                    entry("server.tls.keyFile", TLS),
                    entry("server.tls.clientCaFile", TLS),
                    entry(
                            "database.dsnFile",
                            "user and password for the next connection; the rest " + RESTART),
                    entry("opamp.enrollmentTokens", RESTART),
                    entry("gitops.auth.tokenFile", USE),
                    entry("gitops.auth.sshKeyFile", USE),
                    entry("gitops.auth.knownHostsFile", USE),
                    entry("gitops.auth.caFile", RESTART),
                    entry("gitops.webhookSecretFile", USE),
                    entry("auth.downloadTokenSecretFile", RESTART),
                    entry("auth.bootstrapAdmin.passwordHashFile", USE),
                    entry("auth.bootstrapAdmin.tokenFile", USE),
                    entry("auth.bootstrapAdmin.apiTokenFile", RESTART),
                    entry("auth.oidc.clientSecretFile", USE),
                    entry("auth.oidc.clientCertificateFile", USE),
                    entry("auth.oidc.clientKeyFile", USE),
                    entry("auth.oidc.caFile", RESTART),
                    entry("auth.oidc.cookieKeyFile", RESTART),
                    entry("executors.secretDir", USE),
                    entry("executors.secrets", USE),
                    entry("artifacts.sourceAuth.tokenFile", USE),
                    entry("artifacts.sourceAuth.passwordFile", USE),
                    entry("artifacts.verify.trustedRootFile", RESTART),
                    entry("artifacts.verify.tufRootFile", RESTART),
                    entry("install.bundlePublicKeyFile", RESTART),
                    entry("install.caFile", USE),
                    entry("hosts.connection.caFile", USE),
                    entry("hosts.secrets", "by a rollout, after `hosts.secretsSettleTime`"),
                    entry("hosts.secretsKeyFile", RESTART),
                    entry("releases.tokenFile", USE),
                    entry("notifications.channels", USE),
                    entry("outbound.caFile", RESTART),
                    entry("telemetry.otlp.headersFile", USE),
                    entry("trust.signingKeyFile", RESTART));

    private FileSettingsTable() {}

    static String of(List<Setting> settings) {
        List<String> paths = settings.stream().map(Setting::path).toList();
        assertThat(paths).containsAll(READ.keySet());
        assertThat(READ.keySet())
                .containsAll(paths.stream().filter(path -> path.endsWith("File")).toList());
        return """

        ## When changed files take effect

        The settings file is read at the start only. For the files that it names:

        | Setting | A change takes effect |
        | --- | --- |
        """
                + paths.stream()
                        .filter(READ::containsKey)
                        .map(path -> "| `%s` | %s |\n".formatted(path, READ.get(path)))
                        .collect(Collectors.joining());
    }
}
