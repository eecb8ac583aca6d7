package dev.myriarch.testing;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.tls.TlsContexts;
import dev.myriarch.lib.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A real Gitea on loopback, with TLS, SQLite and the administrator {@code ada}, who owns the
 * organization {@code platform}. scripts/tools/install-check-tools installs it.
 */
public final class Gitea implements AutoCloseable {
    public static final String PASSWORD = "a-password-for-tests";

    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** For its Git processes to stop writing. Its graceful shutdown does not always end. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(10);

    private final String url;
    private final Path authority;
    private final HttpClient client;
    private final ProcessUnderTest process;

    private Gitea(String url, Path authority, ProcessUnderTest process) {
        this.url = url;
        this.authority = authority;
        this.client = HttpClient.newBuilder().sslContext(TlsContexts.client(authority)).build();
        this.process = process;
    }

    /** Skips {@code test} where Gitea is not installed. */
    public static Gitea start(Path folder, Class<?> test) throws IOException {
        Optional<Path> binary = installed("gitea");
        Skip.unless(
                binary.isPresent(),
                test,
                installed("micromamba").isPresent()
                        ? "gitea is not installed; run scripts/tools/install-check-tools"
                        : "neither gitea nor micromamba is installed; with micromamba, scripts/check installs Gitea");
        Files.createDirectories(folder);
        TestCertificate authority = TestCertificate.authority("authority");
        TestCertificate server = authority.issue("gitea");
        int port = ListenPorts.next();
        String url = "https://127.0.0.1:" + port;
        String user = System.getProperty("user.name");
        Path settings =
                Files.writeString(
                        folder.resolve("app.ini"), settings(folder, user, URI.create(url), server));
        Map<String, String> environment = Map.of("HOME", folder.toString(), "USER", user);
        List<String> command =
                List.of(binary.orElseThrow().toString(), "--config", settings.toString());
        Gitea gitea =
                new Gitea(
                        url,
                        authority.writeCertificate(folder, "authority"),
                        ProcessUnderTest.start(with(command, "web"), folder, environment));
        try {
            Await.patiently(
                    () -> "Gitea to start: " + gitea.process.output() + gitea.process.errors(),
                    LIMIT,
                    gitea::isReady);
            String admin =
                    "admin user create --admin --must-change-password=false --username ada --email ada@example.com --password ";
            try (ProcessUnderTest created =
                    ProcessUnderTest.start(with(command, admin + PASSWORD), folder, environment)) {
                created.awaitExit(LIMIT);
            }
            gitea.call("POST", "/orgs", "{\"username\": \"platform\"}");
            return gitea;
        } catch (RuntimeException | AssertionError e) {
            gitea.close();
            throw e;
        }
    }

    private static String settings(Path folder, String user, URI url, TestCertificate server) {
        return """
        RUN_USER = %s
        I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true
        WORK_PATH = %s
        [server]
        PROTOCOL = https
        HTTP_ADDR = 127.0.0.1
        HTTP_PORT = %d
        ROOT_URL = %s/
        CERT_FILE = %s
        KEY_FILE = %s
        DISABLE_SSH = true
        OFFLINE_MODE = true
        [database]
        DB_TYPE = sqlite3
        SQLITE_JOURNAL_MODE = WAL
        SQLITE_TIMEOUT = 30000
        [security]
        INSTALL_LOCK = true
        PASSWORD_HASH_ALGO = pbkdf2_v1
        [oauth2]
        JWT_SIGNING_ALGORITHM = ES256
        [indexer]
        ISSUE_INDEXER_TYPE = db
        [webhook]
        ALLOWED_HOST_LIST = loopback
        [cron.update_checker]
        ENABLED = false
        [log]
        LEVEL = warn
        """
                .formatted(
                        user,
                        folder,
                        url.getPort(),
                        url,
                        server.writeCertificate(folder, "server"),
                        server.writeKey(folder, "server"));
    }

    private static List<String> with(List<String> command, String arguments) {
        return Stream.concat(command.stream(), Stream.of(arguments.split(" "))).toList();
    }

    private static Optional<Path> installed(String program) {
        Map<String, String> variables = System.getenv();
        String home =
                variables.getOrDefault(
                        "XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
        String cache = variables.getOrDefault("MYRIARCH_DEV_CACHE", home + "/myriarch");
        return Stream.of((variables.get("PATH") + ":" + cache + "/tools/bin").split(":"))
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private boolean isReady() {
        try {
            return send(HttpRequest.newBuilder(URI.create(url + "/api/v1/version"))).statusCode()
                    == 200;
        } catch (UncheckedIOException notListening) {
            return false;
        }
    }

    public String url() {
        return url;
    }

    /** The file with the CA of its certificate. */
    public Path authority() {
        return authority;
    }

    /** Follows no redirects and keeps no cookies. */
    public HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return client.send(
                    request.timeout(LIMIT).build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    /** A request to its API as the administrator. */
    public HttpResponse<String> attempt(String method, String path, String body) {
        return send(
                HttpRequest.newBuilder(URI.create(url + "/api/v1" + path))
                        .header("Authorization", "Basic " + base64("ada:" + PASSWORD))
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body)));
    }

    /** The same for a request that has to succeed. */
    public Value call(String method, String path, String body) {
        return json(attempt(method, path, body));
    }

    public Value get(String path) {
        return call("GET", path, "");
    }

    public static Value json(HttpResponse<String> response) {
        if (response.statusCode() / 100 != 2) {
            throw new AssertionError(response + ": " + response.body());
        }
        return response.body().isEmpty()
                ? Value.emptyMapping()
                : Json.read(response.body().getBytes(StandardCharsets.UTF_8));
    }

    public void createUser(String name) {
        call(
                "POST",
                "/admin/users",
                """
                {"username": "%s", "email": "%1$s@example.com", "password": "%s", "must_change_password": false}
                """
                        .formatted(name, PASSWORD));
    }

    /** A new access token of a user. */
    public String token(String user, String... scopes) {
        String body =
                "{\"name\": \"%s\", \"scopes\": [\"%s\"]}"
                        .formatted(System.nanoTime(), String.join("\", \"", scopes));
        return ApiClient.text(call("POST", "/users/" + user + "/tokens", body), "sha1");
    }

    /** A private repository of the organization, with these files in its first commit. */
    public void createRepository(String name, String branch, Map<String, String> files) {
        call(
                "POST",
                "/orgs/platform/repos",
                "{\"name\": \"%s\", \"private\": true, \"default_branch\": \"%s\"}"
                        .formatted(name, branch));
        commit(name, branch, files);
    }

    /** Creates or replaces files, and returns the commit. */
    public String commit(String repository, String branch, Map<String, String> files) {
        List<String> changes = new ArrayList<>();
        files.forEach((path, content) ->
                changes.add(
                        "{\"operation\": \"upload\", \"path\": \"%s\", \"content\": \"%s\"}"
                                .formatted(path, base64(content))));
        Value result =
                call(
                        "POST",
                        "/repos/platform/%s/contents".formatted(repository),
                        changes.stream()
                                .collect(
                                        Collectors.joining(
                                                ", ",
                                                "{\"branch\": \"" + branch + "\", \"files\": [",
                                                "]}")));
        return ApiClient.text(result.at("commit"), "sha");
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        client.shutdownNow();
        process.signal("TERM");
        try {
            boolean _ = process.process().waitFor(GRACE_PERIOD);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.close();
    }
}
