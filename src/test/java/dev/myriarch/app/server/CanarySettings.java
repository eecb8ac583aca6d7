package dev.myriarch.app.server;

import dev.myriarch.app.cli.MigrateCommandPgTest;
import dev.myriarch.app.serverconfig.ConfigLoader;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.settings.Setting;
import dev.myriarch.platform.auth.PasswordHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A file with a secret for every setting that names one. The settings are those of the program, so
 * that a new one is among them: what ends with {@code File} holds a secret unless it is listed
 * here.
 */
final class CanarySettings {
    /** Files that anybody may read. */
    static final Set<String> PUBLIC =
            Set.of(
                    "server.tls.certFile",
                    "server.tls.clientCaFile",
                    "gitops.auth.knownHostsFile",
                    "gitops.auth.caFile",
                    "hosts.connection.caFile",
                    "auth.oidc.caFile",
                    "auth.oidc.clientCertificateFile",
                    "artifacts.verify.trustedRootFile",
                    "artifacts.verify.tufRootFile",
                    "install.bundlePublicKeyFile",
                    "install.caFile",
                    "outbound.caFile");

    /** The only secrets that stand in the settings themselves. */
    static final Set<String> INLINE =
            Set.of(
                    "database.dsn",
                    "auth.oidc.clientSecret",
                    "gitops.webhookSecret",
                    "dev.seedEnrollmentToken");

    private static final String CANARY = "CANARY";

    private final Map<String, String> environment = new LinkedHashMap<>();
    private final List<String> marks = new ArrayList<>();

    /** Writes the files into {@code folder}, which has those of a {@code TestAuthority}. */
    CanarySettings(Path folder, DatabaseUrl database, String apiToken, String password)
            throws IOException {
        marks.add(CANARY);
        for (Setting setting : secretFiles()) {
            String secret =
                    switch (setting.path()) {
                        case "database.dsnFile" -> MigrateCommandPgTest.dsn(database);
                        case "auth.bootstrapAdmin.apiTokenFile" -> apiToken;
                        case "auth.bootstrapAdmin.passwordHashFile" ->
                                PasswordHash.create(new Secret(password), new SecureRandom())
                                        .text();
                        case "server.tls.keyFile" -> Files.readString(folder.resolve("server.key"));
                        case "trust.signingKeyFile" -> signingKey();
                        default -> CANARY + "-" + setting.path() + "-" + "x".repeat(32);
                    };
            Path file = Files.writeString(folder.resolve(setting.path()), secret);
            environment.put(setting.variable(), file.toString());
            marks.addAll(secret.lines().filter(line -> !line.startsWith("-----")).toList());
        }
        environment.put("MYRIARCH_SERVER_TLS_CERT_FILE", folder.resolve("server.crt").toString());
    }

    private static String signingKey() {
        try {
            byte[] key =
                    KeyPairGenerator.getInstance("Ed25519")
                            .generateKeyPair()
                            .getPrivate()
                            .getEncoded();
            return "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n"
                    .formatted(Base64.getEncoder().encodeToString(key));
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every JDK has Ed25519", e);
        }
    }

    static List<Setting> secretFiles() {
        return ConfigLoader.settings().stream()
                .filter(setting -> setting.path().endsWith("File"))
                .filter(setting -> !PUBLIC.contains(setting.path()))
                .toList();
    }

    /** The variables that name the files. */
    Map<String, String> environment() {
        return Map.copyOf(environment);
    }

    /** What must not appear anywhere: secrets, or a part that only they have. */
    List<String> marks() {
        return List.copyOf(marks);
    }
}
