package dev.myriarch.app.alias.settings;

import java.util.List;

/**
 * A deprecated setting and the setting that replaces it.
 *
 * @param form how the value is converted
 */
public record SettingAlias(String name, String replacement, Form form) {
    /** Variables with this prefix hold secrets of executors, and are not settings. */
    public static final String SECRET_VARIABLES = "MYRIARCH_SECRET_";

    /** Every deprecated setting. */
    public static final List<SettingAlias> ALL =
            List.of(
                    renamed("artifacts.downloadTokenSecretFile", "auth.downloadTokenSecretFile"),
                    renamed(
                            "artifacts.verify.oidcIssuer",
                            "artifacts.verify.certificateOidcIssuer"),
                    renamed("artifacts.verify.required", "artifacts.verify.requireSignature"),
                    renamed("auth.defaultRole", "auth.oidc.defaultRole"),
                    renamed("auth.dev.enabled", "auth.devLogin.enabled"),
                    new SettingAlias("auth.dev.password", "auth.devLogin.users", Form.DEV_USER),
                    new SettingAlias("auth.dev.username", "auth.devLogin.users", Form.DEV_USER),
                    renamed("auth.oidc.issuer", "auth.oidc.issuerUrl"),
                    new SettingAlias(
                            "auth.oidc.roleMapping", "auth.oidc.roleMapping", Form.ROLE_BY_GROUP),
                    renamed("auth.oidc.usernameClaim", "auth.oidc.nameClaim"),
                    renamed("auth.sessionIdleTimeout", "auth.sessionTtl"),
                    renamed("auth.sessionLifetime", "auth.sessionMaxAge"),
                    new SettingAlias(
                            "executors.allowedUrls",
                            "executors.allowedWebhookHosts",
                            Form.URL_PREFIXES),
                    new SettingAlias(
                            "executors.secretHosts",
                            "executors.secretEnvHosts",
                            Form.HOSTS_BY_SECRET),
                    renamed("gitops.auth.sshKnownHostsFile", "gitops.auth.knownHostsFile"),
                    renamed("gitops.caFile", "gitops.auth.caFile"),
                    renamed("gitops.source", "gitops.repoUrl"),
                    renamed("opamp.acknowledgeCompression", "opamp.allowUnboundedCompression"),
                    renamed("opamp.compression", "opamp.enableCompression"),
                    renamed("opamp.maxMessageBytes", "opamp.maxMessageSize"),
                    renamed("opamp.rebind", "opamp.autoRebindOnTokenRotation"),
                    renamed("releases.apiBaseUrl", "releases.githubApiUrl"),
                    renamed("releases.changelogBaseUrl", "releases.rawBaseUrl"),
                    renamed("releases.repository", "releases.releasesRepo"));

    /** How a deprecated value becomes the value of its replacement. */
    public enum Form {
        /** The value is unchanged. */
        RENAMED,
        /** A field of the only development user, who is an administrator. */
        DEV_USER,
        /** A map from group to role becomes a list of groups for each role. */
        ROLE_BY_GROUP,
        /** URL prefixes become host patterns. */
        URL_PREFIXES,
        /** One map is split into the map of variables and the map of files. */
        HOSTS_BY_SECRET
    }

    private static SettingAlias renamed(String name, String replacement) {
        return new SettingAlias(name, replacement, Form.RENAMED);
    }

    /** Maps have no variable. */
    public boolean hasVariable() {
        return form != Form.ROLE_BY_GROUP && form != Form.HOSTS_BY_SECRET;
    }
}
