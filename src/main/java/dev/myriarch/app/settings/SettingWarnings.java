package dev.myriarch.app.settings;

import dev.myriarch.app.serverconfig.AgentListenerConfig;
import dev.myriarch.app.serverconfig.AuthConfig;
import dev.myriarch.app.serverconfig.Config;
import dev.myriarch.app.serverconfig.OpampConfig;
import dev.myriarch.app.serverconfig.ServerConfig;
import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.settings.ConfigException;
import dev.myriarch.lib.settings.DistributionTrust;
import dev.myriarch.lib.settings.Problem;
import dev.myriarch.lib.settings.SecretFile;
import dev.myriarch.lib.settings.SecretLocations;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Settings that are allowed, but weaken a control or are probably a mistake. {@code serve} says so
 * at every start, {@code config validate} before it.
 */
public final class SettingWarnings {
    private final List<Problem> warnings = new ArrayList<>();

    private SettingWarnings() {}

    /**
     * @param files whether the files that the settings name may be looked at
     */
    public static List<Problem> of(Config config, SecretLocations secrets, boolean files) {
        SettingWarnings found = new SettingWarnings();
        found.checkServer(config);
        found.checkLogin(config.auth());
        found.checkAgents(config);
        if (files || config.database().dsnFile().isEmpty()) {
            found.checkDatabase(config);
        }
        for (String setting : secrets.written()) {
            found.warn(setting, "the secret is inline: move it to a file of its own");
        }
        if (files) {
            secrets.files().forEach(found::checkFile);
        }
        return List.copyOf(found.warnings);
    }

    private void checkServer(Config config) {
        ServerConfig server = config.server();
        warnIf(
                server.tls().terminatedUpstream() && server.trustedProxies().isEmpty(),
                "server.trustedProxies",
                "is empty, so rate limits and the audit log see everyone behind the proxy"
                        + " as one client");
        AgentListenerConfig agents = config.opamp().listener();
        warnIf(
                server.tls().terminatedUpstream()
                        && agents.listenAddr().isPresent()
                        && agents.trustedProxies().isEmpty(),
                "opamp.trustedProxies",
                "is empty, so rate limits see all agents behind the proxy as one client");
        warnIf(
                !agents.onMainListener() && agents.publicUrl().equalsIgnoreCase(server.publicUrl()),
                "opamp.publicUrl",
                "is the URL of the main listener, which serves no agents: set the URL of"
                        + " opamp.listenAddr, unless a proxy routes the paths of hosts there");
        warnIf(
                config.telemetry().metrics() && server.metricsListenAddr().isEmpty(),
                "server.metricsListenAddr",
                "is empty, so anyone who can reach the server can read its metrics");
        String receiver = config.telemetry().otlp().endpoint();
        warnIf(
                receiver.toLowerCase(Locale.ROOT).startsWith("http:")
                        && !isLocal(URI.create(receiver).getAuthority()),
                "telemetry.otlp.endpoint",
                "is plain http, so the log and the headers in telemetry.otlp.headersFile"
                        + " can be read in transit");
    }

    private void checkLogin(AuthConfig auth) {
        String fallback = auth.oidc().roles().fallback();
        warnIf(
                auth.oidc().enabled() && !fallback.isEmpty(),
                "auth.oidc.defaultRole",
                "every user of the identity provider gets the role " + fallback);
        warnIf(
                auth.oidc().enabled()
                        && auth.bootstrapAdmin().enabled()
                        && auth.bootstrapAdmin().keepWithOidc(),
                "auth.bootstrapAdmin.keepWithOidc",
                "there is an administrator whom the identity provider cannot lock out");
        warnIf(
                auth.apiTokenMaxTtl().isZero(),
                "auth.apiTokenMaxTtl",
                "is 0, so API tokens can be valid forever");
    }

    private void checkAgents(Config config) {
        OpampConfig opamp = config.opamp();
        warnIf(
                !opamp.admission().requireEnrollmentToken(),
                "opamp.requireEnrollmentToken",
                "is false, so any certificate trusted by server.tls.clientCaFile can enroll"
                        + " agents");
        warnIf(
                opamp.messages().enableCompression(),
                "opamp.enableCompression",
                "the length of a compressed message can leak information about the secrets in it");
        warnIf(
                opamp.autoRebind(),
                "opamp.autoRebindOnTokenRotation",
                "anyone with a valid token can take over an agent whose own token is no longer"
                        + " valid");
        for (String url : config.artifacts().agents().baseUrls()) {
            // Allowed, because hosts check what they load by its hash and its signature.
            warnIf(
                    !url.toLowerCase(Locale.ROOT).startsWith("https:"),
                    "artifacts.agentBaseUrls",
                    "updaters at %s download packages without TLS, and send their download tokens in"
                                    .formatted(url)
                            + " the clear");
        }
        warnIf(
                !config.artifacts().verify().requireSignature(),
                "artifacts.verify.requireSignature",
                "is false, so write access to the source controls what runs on hosts");
        for (int index = 0; index < config.distributions().size(); index++) {
            DistributionTrust trust = config.distributions().get(index).trust();
            warnIf(
                    !trust.requireSignature(),
                    "distributions[%d].requireSignature".formatted(index),
                    "is false, so write access to the source of %s decides what its hosts run"
                            .formatted(trust.name()));
        }
        warnIf(
                config.artifacts().agents().downloadTokenTtl().isZero(),
                "artifacts.downloadTokenTtl",
                "is 0, so a download token is valid for as long as its offer");
    }

    private void checkDatabase(Config config) {
        Optional<DatabaseUrl> url;
        try {
            url = BootstrapSecrets.database(config.database());
        } catch (ConfigException toldElsewhere) {
            return;
        }
        boolean verified =
                url.filter(each ->
                                !each.parameters().getOrDefault("sslmode", "").startsWith("verify-")
                                        && !isLocal(each.hosts()))
                        .isEmpty();
        warnIf(
                !verified,
                "database.dsn",
                "has no sslmode=verify-full, so the password goes to an unverified server");
    }

    private static boolean isLocal(String hosts) {
        return Arrays.stream(hosts.split(","))
                .allMatch(host ->
                        host.startsWith("127.")
                                || host.startsWith("[::1]")
                                || host.equals("localhost")
                                || host.startsWith("localhost:"));
    }

    private void checkFile(SecretFile secret) {
        try {
            warnIf(
                    Files.getPosixFilePermissions(secret.file())
                            .contains(PosixFilePermission.OTHERS_READ),
                    secret.setting(),
                    "every user of this machine can read %s: chmod o-r".formatted(secret.file()));
        } catch (IOException | UnsupportedOperationException unknown) {
            // Whoever reads the file says that it is missing.
        }
    }

    private void warnIf(boolean weak, String setting, String message) {
        if (weak) {
            warn(setting, message);
        }
    }

    private void warn(String setting, String message) {
        warnings.add(new Problem(setting, Optional.empty(), message));
    }
}
