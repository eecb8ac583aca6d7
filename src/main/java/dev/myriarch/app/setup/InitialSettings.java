package dev.myriarch.app.setup;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.output.ControlCharacters;
import dev.myriarch.lib.json.Json;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the text of a new server's settings. Pure.
 *
 * @param files the optional files that the server has
 */
record InitialSettings(SettingsDirectory directory, Set<SetupFile> files) {
    /** The fleet that {@code myrctl init} creates. */
    static final String FIRST_FLEET = "linux-hosts";

    /**
     * @param installers directory with the hosts' installers, or empty
     */
    String all(
            AddressSetup.Addresses addresses,
            RepositorySetup.Remote remote,
            ReleaseSetup.Source source,
            String installers) {
        return server(addresses)
                + repository(remote)
                + outbound(remote, source.networks())
                + releases(source)
                + artifacts(source)
                + section("install", value("bundleDir", installers) + file("caFile", SetupFile.CA))
                + hosts();
    }

    private String server(AddressSetup.Addresses addresses) {
        return """
        # After a change, run "myriarchd init" to check this file, and restart the server.
        server:
          publicUrl: %s
          listenAddr: %s
          metricsListenAddr: %s  # has no authentication
          shutdownTimeout: 260s  # drains 5,000 agents; keep it below the unit's TimeoutStopSec
          tls:
            certFile: %s
            keyFile: %s
        database:
          dsnFile: %s
        auth:
          bootstrapAdmin:
            enabled: true
            passwordHashFile: %s
            apiTokenFile: %s
        """
                .formatted(
                        quote(addresses.url().toString()),
                        quote(addresses.main().toString()),
                        quote(addresses.metrics().toString()),
                        path(SetupFile.TLS_CERTIFICATE),
                        path(SetupFile.TLS_KEY),
                        path(SetupFile.DSN),
                        path(SetupFile.ADMIN_HASH),
                        path(SetupFile.API_TOKEN));
    }

    String repository(RepositorySetup.Remote remote) {
        String auth =
                value("username", remote.username())
                        + file("tokenFile", SetupFile.GIT_TOKEN)
                        + file("caFile", SetupFile.GIT_CA)
                        + file("sshKeyFile", SetupFile.GIT_SSH_KEY)
                        + file("knownHostsFile", SetupFile.GIT_KNOWN_HOSTS);
        return section(
                "gitops",
                value("repoUrl", remote.url())
                        + value("branch", remote.branch())
                        + value("path", remote.path())
                        + section("auth", auth));
    }

    /** An empty list of networks is written too: it overrides the probes' development defaults. */
    String outbound(RepositorySetup.Remote remote, List<String> moreNetworks) {
        String networks =
                Stream.concat(remote.networks().stream(), moreNetworks.stream())
                        .map(InitialSettings::quote)
                        .collect(Collectors.joining(", ", "allowedCidrs: [", "]\n"));
        return section(
                "outbound",
                networks + value("proxyUrl", remote.proxy()) + file("caFile", SetupFile.MIRROR_CA));
    }

    /** With {@link #artifacts}, the settings that {@code myrctl mirror} prints. */
    static String releases(ReleaseSetup.Source source) {
        String url = inMirror(source, "/github");
        return section("releases", value("githubApiUrl", url) + value("rawBaseUrl", url));
    }

    private String artifacts(ReleaseSetup.Source source) {
        return section(
                "artifacts",
                value("dir", directory.isForUnit() ? "/var/lib/myriarch/artifacts" : "")
                        + value("sourceBaseUrl", inMirror(source, "/collectors"))
                        + (source.mirror().startsWith("http:") ? "allowInsecureSource: true\n" : "")
                        + section("verify", file("trustedRootFile", SetupFile.SIGSTORE_ROOT)));
    }

    private static String inMirror(ReleaseSetup.Source source, String path) {
        return source.mirror().isEmpty() ? "" : source.mirror() + path;
    }

    private String hosts() {
        String hosts =
                """
                hosts:
                  credentialIdleExpiry: 720h  # revokes hosts that stay away for 30 days
                  secretsKeyFile: %s
                """
                        .formatted(path(SetupFile.HOST_SECRETS_KEY));
        String grant =
                """
                secrets:
                  - name: gateway-token
                    file: %s
                    fleets: [%s]
                """
                        .formatted(path(SetupFile.GATEWAY_TOKEN), FIRST_FLEET);
        return files.contains(SetupFile.GATEWAY_TOKEN) ? hosts + grant.indent(2) : hosts;
    }

    private String file(String key, SetupFile file) {
        return files.contains(file) ? value(key, directory.serverPath(file)) : "";
    }

    private String path(SetupFile file) {
        return quote(directory.serverPath(file));
    }

    private static String section(String key, String body) {
        return body.isEmpty() ? "" : key + ":\n" + body.indent(2);
    }

    private static String value(String key, String text) {
        return text.isEmpty() ? "" : key + ": " + quote(text) + "\n";
    }

    private static String quote(String text) {
        if (text.contains("${") || !ControlCharacters.replace(text).equals(text)) {
            throw new StartupException(
                    "a value has a control character, or ${, which settings read as a variable: remove it");
        }
        return Json.write(Value.of(text));
    }
}
