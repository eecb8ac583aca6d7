package dev.myriarch.app.settings;

import dev.myriarch.app.serverconfig.Config;
import dev.myriarch.app.serverconfig.GitopsConfig;
import dev.myriarch.distribution.artifact.io.InstallerDirectory;
import dev.myriarch.fleet.gitops.git.SshFiles;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.db.DatabaseSocketFactory;
import dev.myriarch.lib.http.server.TlsIdentity;
import dev.myriarch.lib.http.tls.CaBundle;
import dev.myriarch.lib.http.tls.TlsContexts;
import dev.myriarch.lib.settings.FileChecks;
import dev.myriarch.lib.sigstore.BundleVerifier;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Loads the files that the settings name with the loaders of {@code serve}, without any connection.
 */
public final class ServerFileChecks {
    private ServerFileChecks() {}

    public static void load(Config config, FileChecks checks) {
        secrets(config, checks);
        certificates(config, checks);
        HostSecretSettings.checkFiles(config.hosts().secrets(), checks);
        GitopsConfig.Auth git = config.gitops().auth();
        git.sshKeyFile()
                .ifPresent(key -> checks.load(key.setting(), () -> SshFiles.keys(key.file())));
        git.knownHostsFile()
                .ifPresent(file ->
                        checks.load("gitops.auth.knownHostsFile", () -> SshFiles.knownHosts(file)));
        config.artifacts()
                .verify()
                .trustedRootFile()
                .ifPresent(file ->
                        checks.load(
                                "artifacts.verify.trustedRootFile",
                                () -> BundleVerifier.trusting(file)));
    }

    /**
     * The resolver stops at its first problem, so the common secrets are also loaded one by one.
     */
    private static void secrets(Config config, FileChecks checks) {
        URI url = URI.create(config.server().publicUrl());
        checks.load("auth", () -> BootstrapSecrets.admin(config.auth().bootstrapAdmin()));
        checks.load("auth", () -> BootstrapSecrets.apiToken(config.auth().bootstrapAdmin()));
        checks.load("auth", () -> BootstrapSecrets.downloadKey(config.auth()));
        checks.load("auth.oidc", () -> SingleSignOn.of(config.auth().oidc(), url));
        checks.load("opamp", () -> SeededToken.read(config.opamp()));
        checks.load("trust", () -> BootstrapSecrets.signingKey(config.trust()));
        checks.load(
                "",
                () -> new SettingsResolver(config).resolve(url, new Secret(""), Optional.empty()));
    }

    private static void certificates(Config config, FileChecks checks) {
        new SettingsResolver(config)
                .tls()
                .ifPresentOrElse(
                        tls ->
                                checks.load(
                                        "server.tls",
                                        () -> TlsIdentity.load(tls, InstantSource.system())),
                        () ->
                                authorities(
                                        "server.tls.clientCaFile",
                                        config.server().tls().clientCaFile(),
                                        checks));
        config.hosts()
                .connection()
                .caFile()
                .ifPresent(file ->
                        checks.load("hosts.connection.caFile", () -> CaBundle.readForHosts(file)));
        config.install()
                .caFile()
                .ifPresent(
                        file -> checks.load("install.caFile", () -> CaBundle.readForHosts(file)));
        config.install()
                .bundleDir()
                .ifPresent(directory ->
                        checks.load("install.bundleDir", () -> InstallerDirectory.open(directory)));
        authorities("outbound.caFile", config.outbound().caFile(), checks);
        authorities("gitops.auth.caFile", config.gitops().auth().caFile(), checks);
        authorities("auth.oidc.caFile", config.auth().oidc().caFile(), checks);
        checks.load(
                "database.dsn",
                () ->
                        DatabaseSocketFactory.loadFiles(
                                BootstrapSecrets.requiredDatabase(config.database())));
    }

    private static void authorities(String setting, Optional<Path> caFile, FileChecks checks) {
        caFile.ifPresent(file -> checks.load(setting, () -> TlsContexts.client(file)));
    }
}
