package dev.myriarch.app.setup;

/** The files that init can write, in the order in which it writes them. */
enum SetupFile {
    DSN("secrets/dsn", false),
    DATABASE_CA("database-ca.crt", true),
    /** Outside of {@code secrets}, so systemd does not give it to the server. */
    CA_KEY("ca.key", false),
    CA("ca.crt", true),
    TLS_KEY("secrets/tls.key", false),
    TLS_CERTIFICATE("secrets/tls.crt", false),
    GIT_TOKEN("secrets/git-token", false),
    GIT_SSH_KEY("secrets/git-ssh-key", false),
    GIT_KNOWN_HOSTS("secrets/git-known-hosts", false),
    GIT_CA("git-ca.crt", true),
    MIRROR_CA("mirror-ca.crt", true),
    /** A host on the same machine owns the name trusted_root.json. */
    SIGSTORE_ROOT("server-trusted-root.json", true),
    GATEWAY_TOKEN("secrets/gateway-token", false),
    HOST_SECRETS_KEY("secrets/host-secrets-key", false),
    API_TOKEN("secrets/api-token", false),
    ADMIN_PASSWORD("admin-password", false),
    ADMIN_HASH("secrets/admin-hash", false),
    SETTINGS("myriarch.yaml", true);

    private final String path;
    private final boolean isPublic;

    SetupFile(String path, boolean isPublic) {
        this.path = path;
        this.isPublic = isPublic;
    }

    String path() {
        return path;
    }

    /** Whether every user may read it, as the unit's dynamic user must. */
    boolean isPublic() {
        return isPublic;
    }
}
