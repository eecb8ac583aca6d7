package dev.myriarch.app.settings;

import dev.myriarch.app.serverconfig.ArtifactsConfig;
import dev.myriarch.app.serverconfig.AuthConfig;
import dev.myriarch.app.serverconfig.DatabaseConfig;
import dev.myriarch.app.serverconfig.GitopsConfig;
import dev.myriarch.app.serverconfig.OidcConfig;
import dev.myriarch.app.serverconfig.TrustConfig;
import dev.myriarch.distribution.artifact.DownloadTokens;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.FailureLog;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.http.tls.CertifiedKey;
import dev.myriarch.lib.http.tls.PemFile;
import dev.myriarch.lib.http.tls.TlsFileException;
import dev.myriarch.lib.settings.ConfigException;
import dev.myriarch.lib.settings.Problem;
import dev.myriarch.lib.settings.SecretFile;
import dev.myriarch.platform.auth.AuthSettings;
import dev.myriarch.platform.auth.PasswordHash;
import dev.myriarch.platform.auth.oidc.ClientProof;
import dev.myriarch.platform.auth.token.Tokens;
import dev.myriarch.platform.evidence.EvidenceException;
import dev.myriarch.platform.evidence.SigningKey;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Secrets that the settings name, in the form that the parts need. Every method throws {@link
 * ConfigException} when a secret cannot be read or has the wrong form, and never repeats it.
 */
public final class BootstrapSecrets {
    private BootstrapSecrets() {}

    /**
     * Empty when the settings name no database. New connections use the file's current credentials.
     */
    public static Optional<DatabaseUrl> database(DatabaseConfig database) {
        return readDatabase(database)
                .map(first ->
                        database.dsnFile().isEmpty()
                                ? first
                                : first.withRotation(rotation(database, first)));
    }

    /** A file that is being replaced must not cause an outage, so the last credentials remain. */
    private static Supplier<DatabaseUrl> rotation(DatabaseConfig database, DatabaseUrl first) {
        AtomicReference<DatabaseUrl> last = new AtomicReference<>(first);
        FailureLog failures = new FailureLog(System.getLogger("dev.myriarch.db"));
        return () -> {
            try {
                readDatabase(database).ifPresent(last::set);
            } catch (ConfigException e) {
                failures.warn(
                        "database.dsnFile",
                        "cannot be used, so the previous credentials remain",
                        e);
            }
            return Objects.requireNonNull(last.get());
        };
    }

    private static Optional<DatabaseUrl> readDatabase(DatabaseConfig database) {
        Optional<Secret> dsn = database.readDsn();
        try {
            return dsn.map(text -> DatabaseUrl.parse(text.reveal()));
        } catch (IllegalArgumentException e) {
            String setting = database.dsnFile().map(SecretFile::setting).orElse("database.dsn");
            throw wrong(setting, String.valueOf(e.getMessage()));
        }
    }

    /** The database of the settings; a command without one cannot do anything. */
    public static DatabaseUrl requiredDatabase(DatabaseConfig database) {
        return database(database)
                .orElseThrow(() ->
                        wrong(
                                "database.dsn",
                                "is not set: set it or database.dsnFile in the --config"
                                        + " file, or MYRIARCH_DATABASE_DSN"));
    }

    /** The administrator who signs in without an identity provider; empty when there is none. */
    public static Optional<AuthSettings.BootstrapAdmin> admin(AuthConfig.BootstrapAdmin admin) {
        if (!admin.enabled()
                || (admin.passwordHashFile().isEmpty() && admin.tokenFile().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(
                new AuthSettings.BootstrapAdmin(
                        admin.username(),
                        admin.passwordHashFile()
                                .map(file -> eachTime(file, BootstrapSecrets::passwordHash)),
                        admin.tokenFile()
                                .map(file -> eachTime(file, BootstrapSecrets::oneTimeToken))));
    }

    /** The configured key that signs evidence; empty when the replicas generate the key. */
    static Optional<SigningKey> signingKey(TrustConfig trust) {
        return trust.signingKeyFile()
                .map(file -> {
                    try {
                        return SigningKey.read(file.read());
                    } catch (EvidenceException e) {
                        throw wrong(
                                file.setting(),
                                "the file %s has no Ed25519 key in PEM, or several keys: make one with openssl genpkey -algorithm ed25519"
                                        .formatted(file.file()));
                    }
                });
    }

    /** What forges prove with their webhooks; empty when there is none. */
    static Optional<Supplier<Secret>> webhook(GitopsConfig.Webhook webhook) {
        return webhook.secretFile()
                .map(BootstrapSecrets::eachTime)
                .or(() ->
                        Optional.of(webhook.secret())
                                .filter(secret -> !secret.reveal().isEmpty())
                                .map(secret -> () -> secret));
    }

    /** What the source of artifacts gets as Authorization; empty when it asks for nothing. */
    static Supplier<Optional<Secret>> sourceAuthorization(ArtifactsConfig.SourceAuth auth) {
        if (auth.tokenFile().isPresent()) {
            Supplier<Secret> token = eachTime(auth.tokenFile().get());
            return () -> Optional.of(new Secret("Bearer " + token.get().reveal()));
        }
        if (auth.passwordFile().isPresent()) {
            Supplier<Secret> password = eachTime(auth.passwordFile().get());
            return () ->
                    Optional.of(new Secret(basic(auth.username() + ":" + password.get().reveal())));
        }
        return Optional::empty;
    }

    private static String basic(String userAndPassword) {
        return "Basic "
                + Base64.getEncoder()
                        .encodeToString(userAndPassword.getBytes(StandardCharsets.UTF_8));
    }

    /** A secret as it stands in its file. */
    public static Supplier<Secret> eachTime(SecretFile file) {
        return eachTime(file, SecretFile::read);
    }

    /**
     * Reads the file now, so that the start tells what is wrong, and again whenever it is asked.
     */
    private static <T> Supplier<T> eachTime(SecretFile file, Function<SecretFile, T> read) {
        return eachTime(() -> read.apply(file));
    }

    private static <T> Supplier<T> eachTime(Supplier<T> read) {
        T _ = read.get();
        return () -> {
            try {
                return read.get();
            } catch (ConfigException e) {
                throw new MyriarchException(
                        ErrorCode.UNAVAILABLE,
                        "the server cannot read the secret file; its log says why",
                        e);
            }
        };
    }

    /** Headers of requests, a line of the file for each. */
    static Supplier<Map<String, String>> headers(SecretFile file) {
        return eachTime(file, BootstrapSecrets::readHeaders);
    }

    private static Map<String, String> readHeaders(SecretFile file) {
        Map<String, String> headers = new HashMap<>();
        int number = 0;
        for (String line : file.read().reveal().lines().toList()) {
            number++;
            int colon = line.indexOf(':');
            if (colon < 0 || !line.substring(0, colon).matches("[A-Za-z0-9-]+")) {
                throw wrong(
                        file.setting(),
                        "line %d of %s is not a header: write its name, a colon and its value"
                                .formatted(number, file.file()));
            }
            headers.put(line.substring(0, colon), line.substring(colon + 1).strip());
        }
        return Map.copyOf(headers);
    }

    private static Secret oneTimeToken(SecretFile file) {
        Secret token = file.read();
        int length = token.reveal().length();
        if (length < 32 || length > 512) {
            throw wrong(
                    file.setting(),
                    "the content of %s has %d characters and needs 32 to 512: make one with openssl rand -hex 32"
                            .formatted(file.file(), length));
        }
        return token;
    }

    private static PasswordHash passwordHash(SecretFile file) {
        Secret text = file.read();
        try {
            return PasswordHash.parse(text.reveal());
        } catch (IllegalArgumentException e) {
            throw wrong(
                    file.setting(),
                    "the content of %s %s; make one with: myriarchd auth hash-password"
                            .formatted(file.file(), e.getMessage()));
        }
    }

    /** The API token that shall exist; empty when the settings name none. */
    public static Optional<Secret> apiToken(AuthConfig.BootstrapAdmin admin) {
        return admin.apiTokenFile().filter(_ -> admin.enabled()).map(BootstrapSecrets::apiToken);
    }

    private static Secret apiToken(SecretFile file) {
        Secret token = file.read();
        if (!Tokens.isApiToken(token.reveal())) {
            throw wrong(
                    file.setting(),
                    "the content of %s is not an API token: write myra_ and 32 to 120 letters, digits,"
                                    .formatted(file.file())
                            + " _ or -");
        }
        return token;
    }

    /** This server's credential at the identity provider, read again for each sign-in. */
    public static Supplier<ClientProof> clientProof(OidcConfig.Proof proof) {
        return eachTime(() -> readClientProof(proof));
    }

    private static ClientProof readClientProof(OidcConfig.Proof proof) {
        if (proof.hasCertificate()) {
            try {
                CertifiedKey own =
                        CertifiedKey.of(
                                PemFile.read(proof.certificateFile().orElseThrow()),
                                PemFile.read(proof.keyFile().orElseThrow().file()));
                return new ClientProof.Certificate(
                        own.certificate(), own.key(), proof.method().equals("auto"));
            } catch (TlsFileException e) {
                throw wrong("auth.oidc.clientCertificateFile", String.valueOf(e.getMessage()));
            }
        }
        return new ClientProof.Password(
                proof.secretFile().map(SecretFile::read).orElse(proof.secret()),
                switch (proof.method()) {
                    case "client_secret_basic" -> ClientProof.SecretMethod.BASIC;
                    case "client_secret_post" -> ClientProof.SecretMethod.POST;
                    default -> ClientProof.SecretMethod.AUTO;
                });
    }

    /** The key that signs the cookie of a sign-in that is under way. */
    static Secret cookieKey(SecretFile file) {
        return key(file, 32);
    }

    /** The key that signs download tokens; empty when the settings name none. */
    public static Optional<Secret> downloadKey(AuthConfig auth) {
        return auth.downloadTokenSecretFile().map(BootstrapSecrets::downloadKey);
    }

    private static Secret downloadKey(SecretFile file) {
        return key(file, DownloadTokens.MIN_KEY_BYTES);
    }

    private static Secret key(SecretFile file, int fewestBytes) {
        Secret key = file.read();
        int bytes = key.reveal().getBytes(StandardCharsets.UTF_8).length;
        if (bytes < fewestBytes) {
            throw wrong(
                    file.setting(),
                    "the content of %s has %d bytes and needs at least %d: make one with openssl rand -hex 32"
                            .formatted(file.file(), bytes, fewestBytes));
        }
        return key;
    }

    private static ConfigException wrong(String setting, String message) {
        return new ConfigException(List.of(new Problem(setting, Optional.empty(), message)));
    }
}
