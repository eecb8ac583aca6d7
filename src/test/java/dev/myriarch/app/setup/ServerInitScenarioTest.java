package dev.myriarch.app.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.Myriarchd;
import dev.myriarch.app.cli.CommandRun;
import dev.myriarch.app.server.ProductionServer;
import dev.myriarch.app.serverconfig.Config;
import dev.myriarch.app.serverconfig.ConfigLoader;
import dev.myriarch.app.serverconfig.Mode;
import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.files.FileTrees;
import dev.myriarch.lib.http.tls.TlsContexts;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.GitHttpServer;
import dev.myriarch.testing.GitRepository;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.SigningAuthority;
import dev.myriarch.testing.SshServer;
import dev.myriarch.testing.TestCertificate;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs {@code myriarchd init} against a real PostgreSQL and Git server. */
final class ServerInitScenarioTest {
    private static final TestCertificate COMPANY = TestCertificate.authority("Company");

    @TempDir private static Path cluster;
    @TempDir private static Path inputs;
    private static SocketPostgres postgres;
    private static GitHttpServer git;

    @TempDir private Path folder;
    private final int port = ListenPorts.next();
    private final String url = "https://localhost:" + port;
    private final Map<String, String> options = new LinkedHashMap<>();

    @BeforeAll
    static void start() throws IOException {
        postgres = new SocketPostgres(cluster, ServerInitScenarioTest.class);
        repository("fleet").commit("gitops/empty.yaml", "# no objects\n");
        git = new GitHttpServer(inputs, COMPANY.issueFor("localhost"), "secret-of-git");
    }

    @AfterAll
    static void stop() throws IOException {
        if (postgres != null) {
            postgres.close();
        }
        if (git != null) {
            git.close();
        }
    }

    @BeforeEach
    void useWorkingOptions() throws IOException {
        postgres.sql("DROP DATABASE IF EXISTS myriarch WITH (FORCE)");
        postgres.sql("DROP ROLE IF EXISTS myriarch");
        options.put("--url", url);
        options.put("--listen", "127.0.0.1:" + port);
        options.put("--metrics-port", "" + ListenPorts.next());
        options.put("--private-ca", "true");
        options.put("--create-database", "true");
        options.put("--postgres-socket-dir", cluster.toString());
        options.put("--postgres-port", "" + postgres.port());
        options.put("--repo", git.url("fleet"));
        options.put("--git-token-file", input(git.token()));
        options.put("--git-ca-file", input(COMPANY.pem()));
        options.put("--git-username", "myriarch");
        options.put("--allow-cidr", "127.0.0.1/32");
        options.put("--skip-release-check", "true");
    }

    @Test
    void serverStartsOnAnEmptyRepositoryAndAdminSignsIn() throws Exception {
        GitRepository repository = repository("new");
        options.put("--repo", git.url("new"));
        options.put("--gateway-token-file", input("token-of-the-backend"));

        String output = succeeds();

        assertThat(output).contains("the repository is empty", "Sign in at " + url);
        String password = read("admin-password");
        assertThat(output + read("myriarch.yaml") + postgres.log())
                .contains("CREATE ROLE myriarch")
                .doesNotContain(
                        password,
                        git.token(),
                        "token-of-the-backend",
                        read("secrets/api-token"),
                        DatabaseUrl.parse(read("secrets/dsn")).password().reveal());
        assertThat(files().keySet())
                .filteredOn(file -> !mode(file).equals("rw-------"))
                .map(file -> etc().relativize(file).toString())
                .containsExactlyInAnyOrder("myriarch.yaml", "ca.crt", "git-ca.crt");
        assertThat(
                        postgres.sql(
                                "SELECT pg_encoding_to_char(encoding) FROM pg_database WHERE datname = 'myriarch'"))
                .isEqualTo("UTF8");

        Config config =
                new ConfigLoader(Mode.PRODUCTION, Map.of("MYRIARCH_RELEASES_ENABLED", "false"))
                        .load(etc().resolve("myriarch.yaml"));
        try (ProductionServer server = ProductionServer.start(config, InstantSource.system());
                HttpClient browser =
                        HttpClient.newBuilder()
                                .sslContext(TlsContexts.client(etc().resolve("ca.crt")))
                                .build()) {
            HttpRequest login =
                    HttpRequest.newBuilder(URI.create(url + "/api/v1/auth/bootstrap-login"))
                            .header("Content-Type", "application/json")
                            .header("Origin", url)
                            .POST(
                                    HttpRequest.BodyPublishers.ofString(
                                            "{\"username\": \"admin\", \"password\": \"%s\"}"
                                                    .formatted(password)))
                            .build();
            assertThat(browser.send(login, HttpResponse.BodyHandlers.discarding()).statusCode())
                    .isBetween(200, 204);
            HttpRequest ready = HttpRequest.newBuilder(URI.create(url + "/readyz")).build();
            assertThat(browser.send(ready, HttpResponse.BodyHandlers.discarding()).statusCode())
                    .isEqualTo(200);
            assertThat(server.metricsAddress().orElseThrow()).contains("127.0.0.1:");

            ApiClient api =
                    new ApiClient(
                            URI.create(url),
                            read("secrets/api-token"),
                            browser,
                            Duration.ofSeconds(30));
            String commit = repository.commit("gitops/empty.yaml", "# no objects\n");
            assertThat(api.post("/gitops/actions/sync")).isBetween(200, 204);
            Await.until(
                    "the server reads the push",
                    Duration.ofSeconds(30),
                    () -> api.get("/gitops/status").toString().contains(commit));
            assertThat(api.get("/host-secrets").toString()).contains("gateway-token");
        }

        useDsn(read("secrets/dsn"));
        FileTrees.delete(etc());
        failsWithoutWriting("has the tables of another server");
    }

    @Test
    void secondRunChangesNothingAndReportsAMissingSecret() throws IOException {
        succeeds();
        Map<Path, String> before = files();
        options.put("--branch", "other");

        assertThat(succeeds()).contains("changes nothing");
        assertThat(files()).isEqualTo(before);

        Files.delete(etc().resolve("secrets/git-token"));
        assertThat(init().err()).contains("secrets/git-token does not exist");
    }

    @Test
    void runWithoutSettingsKeepsTheSecretsAndRefusesOtherValues() throws IOException {
        succeeds();
        Map<Path, String> before = files();
        Files.delete(etc().resolve("myriarch.yaml"));

        options.put("--git-token-file", input("another"));
        assertThat(init().err()).contains("git-token exists with other content");
        options.put("--git-token-file", input(git.token()));
        succeeds();

        assertThat(files()).isEqualTo(before);
    }

    @Test
    void continuesAfterTheAdvisedRepairOfPgHba() throws IOException {
        postgres.authenticateWith("reject");
        CommandRun refused = init();
        postgres.authenticateWith("scram-sha-256");

        assertThat(refused.err()).contains("127.0.0.1/32 scram-sha-256");
        assertThat(files().keySet()).containsExactly(etc().resolve("secrets/dsn"));
        succeeds();
    }

    @Test
    void wrongValueNamesItsRepairAndChangesNothing() throws IOException {
        failsWith("--url", "http://localhost", "write it as https://NAME");
        failsWith(
                "--metrics-port", "" + postgres.port(), "choose another port with --metrics-port");
        failsWith("--git-token-file", input("hunter2"), "rejected the token in --git-token-file");
        failsWith("--git-token-file", "hunter2", "must name an existing file");
        failsWith(
                "--git-ca-file", input(TestCertificate.authority("Other").pem()), "--git-ca-file");
        failsWith(
                "--repo",
                git.url("fleet").replace("//", "//ada:hunter2@"),
                "must not hold credentials");
        failsWith("--repo", git.url("missing"), "has no repository");
        failsWith("--branch", "trunk", "there is main. See --branch");
        failsWith("--allow-cidr", "everything", "--allow-cidr");
        failsWith("--gateway-token-file", input("Bearer hunter2-Zq81x"), "contains a space");
        failsWith("--postgres-socket-dir", folder.toString(), "installed and running");
        options.remove("--allow-cidr");
        failsWithoutWriting("to let the server call it, pass --allow-cidr");

        assertThat(postgres.sql("SELECT count(*) FROM pg_roles WHERE rolname = 'myriarch'"))
                .isEqualTo("0");
    }

    @Test
    void existingDatabaseNeedsItsPasswordAndTheRightToCreateTables() throws IOException {
        postgres.sql("CREATE ROLE myriarch LOGIN PASSWORD 'hunter2'");
        postgres.sql("CREATE DATABASE myriarch");
        String dsn = "postgres://myriarch:hunter2@127.0.0.1:%d/myriarch".formatted(postgres.port());

        failsWithoutWriting("already exists, and init does not change it");
        useDsn(dsn.replace("hunter2", "hunter22"));
        failsWithoutWriting("password authentication failed");
        useDsn(dsn + "?sslmode=disable&sslrootcert=" + input(COMPANY.pem()));
        failsWithoutWriting("may not create tables");
        postgres.sql("ALTER DATABASE myriarch OWNER TO myriarch");

        assertThat(succeeds()).contains("encoding is SQL_ASCII");
        assertThat(read("secrets/dsn")).endsWith("=" + etc().resolve("database-ca.crt"));
    }

    @Test
    void ownCertificateMustMatchUrlKeyAndCa() throws IOException {
        options.remove("--private-ca");
        useCertificate(COMPANY.issueFor("localhost"));
        failsWith("--url", "https://127.0.0.2", "not valid for 127.0.0.2");
        failsWithoutWriting("no chain to a public CA");
        failsWith("--key-file", input(COMPANY.keyPem()), "the key does not belong");
        failsWith(
                "--ca-file",
                input(TestCertificate.authority("Other").pem()),
                "that CA has not issued it");
        options.put("--ca-file", input(COMPANY.pem() + COMPANY.keyPem()));

        succeeds();

        assertThat(read("ca.crt")).doesNotContain("PRIVATE KEY");
        assertThat(CommandRun.of("renew-certificate", "--dir=" + etc()).err())
                .contains("with the CA that issued it");
    }

    @Test
    void printedCommandInstallsOnlyARenewalThatHostsAccept() throws IOException {
        options.remove("--private-ca");
        useCertificate(COMPANY.issueFor("localhost"));
        options.put("--ca-file", input(COMPANY.pem()));
        assertThat(succeeds())
                .contains("renew-certificate --cert-file " + options.get("--cert-file"));
        Map<Path, String> before = files();

        Path settings = etc().resolve("myriarch.yaml");
        Files.writeString(settings, read("myriarch.yaml").replace(url, "https://fleet"));
        assertThat(renew(COMPANY.issueFor("other")).err()).contains("not valid for fleet");
        Files.writeString(settings, before.get(settings));
        assertThat(renew(COMPANY.issueExpired("localhost")).err()).contains("valid only from");
        assertThat(renew(TestCertificate.authority("Staging").issueFor("localhost")).err())
                .contains("no chain to the server's CA");
        assertThat(files()).isEqualTo(before);

        Path original = Path.of(input("the original"));
        Files.delete(etc().resolve("secrets/tls.crt"));
        Files.createSymbolicLink(etc().resolve("secrets/tls.crt"), original);
        TestCertificate renewed = COMPANY.issueFor("localhost");
        assertThat(renew(renewed).code()).isZero();
        assertThat(
                        ServerCertificates.read(
                                        etc().resolve("secrets/tls.crt"),
                                        etc().resolve("secrets/tls.key"))
                                .certificate())
                .isEqualTo(renewed.certificate());
        assertThat(mode(etc().resolve("secrets/tls.key"))).isEqualTo("rw-------");
        assertThat(original).hasContent("the original");

        Files.writeString(
                etc().resolve("myriarch.yaml"),
                read("myriarch.yaml").replace("secrets/tls.crt", "other.crt"));
        assertThat(renew(renewed).err()).contains("the server would not use it");
    }

    @Test
    void renewalFromACaThatOnlyThisMachineTrustsIsRejectedAsByInit() throws IOException {
        succeeds();
        Files.delete(etc().resolve("ca.crt"));
        Map<Path, String> before = files();
        TestCertificate renewed = COMPANY.issueFor("localhost");
        List<String> command =
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Myriarchd.class.getName(),
                        "renew-certificate",
                        "--dir=" + etc(),
                        "--cert-file=" + input(renewed.pem()),
                        "--key-file=" + input(renewed.keyPem()));

        try (ProcessUnderTest hook =
                ProcessUnderTest.start(
                        command, folder, Map.of("SSL_CERT_FILE", input(COMPANY.pem())))) {
            assertThat(hook.awaitEnd(Duration.ofMinutes(2))).isOne();
            assertThat(hook.errors()).anyMatch(line -> line.contains("no chain to a public CA"));
        }
        assertThat(files()).isEqualTo(before);
    }

    private CommandRun renew(TestCertificate certificate) throws IOException {
        return CommandRun.of(
                "renew-certificate",
                "--dir=" + etc(),
                "--cert-file=" + input(certificate.pem()),
                "--key-file=" + input(certificate.keyPem()));
    }

    @Test
    void mirrorBecomesTheSourceOfReleasesAndFiles() throws Exception {
        new SigningAuthority().writeRoot(folder.resolve("root.json"));
        options.put("--mirror", "https://localhost/otel/");
        options.put("--mirror-ca-file", input(COMPANY.pem()));
        options.put("--trusted-root", folder.resolve("root.json").toString());

        succeeds();

        Config config =
                new ConfigLoader(Mode.PRODUCTION, Map.of()).load(etc().resolve("myriarch.yaml"));
        assertThat(config.artifacts().source().baseUrl())
                .isEqualTo("https://localhost/otel/collectors");
        assertThat(config.releases().source().githubApiUrl())
                .isEqualTo("https://localhost/otel/github");
        assertThat(config.releases().source().rawBaseUrl())
                .isEqualTo("https://localhost/otel/github");
        assertThat(config.outbound().caFile()).contains(etc().resolve("mirror-ca.crt"));
        assertThat(mode(config.artifacts().verify().trustedRootFile().orElseThrow()))
                .isEqualTo("rw-r--r--");
    }

    @Test
    void readsARepositoryOverSsh() throws IOException {
        try (SshServer ssh =
                SshServer.start(
                        Files.createDirectory(folder.resolve("ssh")), "ed25519", getClass())) {
            options.put(
                    "--repo",
                    "ssh://%s@127.0.0.1:%d%s"
                            .formatted(
                                    System.getProperty("user.name"),
                                    ssh.port(),
                                    inputs.resolve("fleet")));
            options.put("--git-ssh-key-file", ssh.clientKey().toString());
            options.put("--git-known-hosts-file", input(ssh.knownHost("127.0.0.1")));
            failsWith(
                    "--git-known-hosts-file",
                    input(ssh.knownHost("other")),
                    "has no key for [127.0.0.1]:");
            failsWith("--git-ssh-key-file", input("hunter2"), "repository: ");

            assertThat(succeeds()).doesNotContain("without fleets");
        }
    }

    @Test
    void asksAgainAfterAFailureAndWritesSettingsForTheUnit() throws IOException {
        options.keySet()
                .retainAll(
                        Set.of(
                                "--listen",
                                "--skip-release-check",
                                "--metrics-port",
                                "--postgres-socket-dir",
                                "--postgres-port"));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Deque<String> answers = new ArrayDeque<>(List.of(url, ""));
        answers.addAll(List.of(git.url("fleet"), "", "", git.token(), ""));
        answers.addAll(List.of("", "", "", "", "myriarch", input(COMPANY.pem()), ""));
        answers.addAll(List.of("hunter2", "hunter2-Zq81x", ""));
        StringWriter screen = new StringWriter();
        SetupDialog.Prompt user =
                (question, hidden) -> {
                    screen.write(question + (hidden ? "" : answers.peek()) + "\n");
                    return Optional.ofNullable(answers.poll());
                };

        CommandLine.populateCommand(new ServerSetup(), arguments().toArray(String[]::new))
                .run(
                        new SettingsDirectory(etc(), true),
                        new SetupDialog(Optional.of(user), new PrintWriter(screen)),
                        Instant.now());

        assertThat(answers).isEmpty();
        assertThat(screen.toString())
                .containsOnlyOnce("ERROR: repository")
                .contains(
                        "ERROR: backend: the token has a value", "systemctl enable --now myriarchd")
                .doesNotContain(git.token(), "hunter2", "--git-");
        assertThat(read("myriarch.yaml"))
                .contains("/run/credentials/myriarchd.service/secrets_dsn")
                .doesNotContain("/secrets/");
        assertThat(CommandRun.of("config", "validate", "-c", etc() + "/myriarch.yaml").err())
                .as("the secrets of a stopped service")
                .isEmpty();
    }

    private void failsWith(String option, String value, String advice) {
        Map<String, String> before = Map.copyOf(options);
        options.put(option, value);
        failsWithoutWriting(advice);
        options.remove(option);
        options.putAll(before);
    }

    private void failsWithoutWriting(String advice) {
        CommandRun run = init();
        assertThat(run.err()).startsWith("myriarchd: ").contains(advice).hasLineCount(1);
        assertThat(run.toString()).doesNotContain("hunter2");
        assertThat(run.code()).isEqualTo(1);
        assertThat(etc()).doesNotExist();
    }

    private String succeeds() {
        CommandRun run = init();
        assertThat(run.code()).as(run.err()).isZero();
        return String.join("\n", run.out());
    }

    private CommandRun init() {
        return CommandRun.of(
                Stream.concat(Stream.of("init", "--dir=" + etc()), arguments())
                        .toArray(String[]::new));
    }

    private Stream<String> arguments() {
        return options.entrySet().stream().map(option -> option.getKey() + "=" + option.getValue());
    }

    private void useDsn(String dsn) throws IOException {
        options.remove("--create-database");
        options.put("--dsn-file", input(dsn));
    }

    private void useCertificate(TestCertificate certificate) throws IOException {
        options.put("--cert-file", input(certificate.pem()));
        options.put("--key-file", input(certificate.keyPem()));
    }

    private Path etc() {
        return folder.resolve("etc");
    }

    private String read(String file) throws IOException {
        return Files.readString(etc().resolve(file)).strip();
    }

    private Map<Path, String> files() throws IOException {
        Map<Path, String> files = new HashMap<>();
        try (Stream<Path> paths = Files.walk(etc())) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                files.put(file, Files.readString(file));
            }
        }
        return files;
    }

    private static String mode(Path file) {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String input(String content) throws IOException {
        return Files.writeString(Files.createTempFile(inputs, "input", ""), content).toString();
    }

    private static GitRepository repository(String name) throws IOException {
        return GitRepository.in(
                Files.createDirectory(inputs.resolve(name)), ServerInitScenarioTest.class);
    }
}
