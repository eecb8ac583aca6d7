package dev.myriarch.fleet.gitops.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import dev.myriarch.fleet.gitops.git.GitSettings;
import dev.myriarch.fleet.gitops.git.GitSource;
import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.pg.GitopsStorePg;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.fleet.gitops.sync.FleetLosses;
import dev.myriarch.fleet.gitops.sync.GitopsStore;
import dev.myriarch.fleet.gitops.sync.GitopsSyncer;
import dev.myriarch.fleet.gitops.sync.RepositorySource;
import dev.myriarch.fleet.gitops.sync.SyncOutcome;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.http.rest.ApiFilter;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.ApiServer;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.GitHttpServer;
import dev.myriarch.testing.GitRepository;
import dev.myriarch.testing.SmallDisk;
import dev.myriarch.testing.SshServer;
import dev.myriarch.testing.TestCertificate;
import dev.myriarch.testing.TestDatabase;
import dev.myriarch.testing.UninterruptibleWait;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whatever a Git server or a commit does: people read why, the active state stays, no file is left
 * behind, and the next good fetch recovers.
 */
final class GitFaultsServerTest {
    private static final Duration ENOUGH = Duration.ofSeconds(60);
    private static final long MOST_BYTES = 64L << 20;
    private static final String POLICY =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: p}
            spec: {maxConcurrent: %d}
            """;

    @TempDir private Path folder;

    private final TestDatabase database = TestDatabase.create();
    private final GitopsStore store = new GitopsStorePg(database.database());
    private final ActiveSnapshot active = new ActiveSnapshot(store, "https://myriarch.test");
    private final DirectBus bus = new DirectBus();
    private final TestCertificate authority = TestCertificate.authority("authority");

    /** What a fault needs and the mended world does not; the last one first. */
    private final Deque<AutoCloseable> faulty = new ArrayDeque<>();

    private GitRepository repository;
    private GitHttpServer git;
    private GitSource source;
    private GitopsSyncer syncer;
    private ApiServer api;

    /**
     * Something that goes wrong.
     *
     * @param reason what people read of it
     */
    record Fault(String name, String reason, Begin begin) {
        @Override
        public String toString() {
            return name;
        }
    }

    @FunctionalInterface
    interface Begin {
        void begin(GitFaultsServerTest test) throws Exception;
    }

    static Stream<Fault> faults() {
        return Stream.of(
                refusal(401, "localhost rejected the token in gitops.auth.tokenFile"),
                refusal(403, "localhost denied this token access to the repository (403)"),
                refusal(404, "localhost has no repository /fleet/.git, or this server cannot"),
                refusal(429, "localhost is rate limiting requests (429)"),
                refusal(500, "localhost returned server error 500"),
                new Fault(
                        "a server that hangs",
                        "localhost did not send a complete response within",
                        GitFaultsServerTest::hang),
                new Fault(
                        "a reset in the middle",
                        "the connection to localhost closed mid-response",
                        test -> test.git.setFault(GitFaultsServerTest::endWithinThePack)),
                new Fault(
                        "an expired certificate",
                        "the certificate of localhost has expired",
                        GitFaultsServerTest::expire),
                new Fault(
                        "a changed host key",
                        "localhost presented a host key (SHA256:",
                        GitFaultsServerTest::changeHostKey),
                new Fault(
                        "a full disk",
                        "the disk that holds the clone is full; free up space or change gitops.cloneDir",
                        GitFaultsServerTest::fillDisk),
                new Fault(
                        "a pack of 70 MiB",
                        "sent more than 67108864 bytes for one commit; see gitops.maxRepoBytes",
                        test -> test.addNoise(70)),
                new Fault(
                        "200,000 objects",
                        "there are more than 100000 files of any kind",
                        GitFaultsServerTest::addManyFiles),
                new Fault(
                        "a file name with a newline",
                        "odd\nname.yaml",
                        test -> test.repository.commit("odd\nname.yaml", "kind: [")),
                new Fault(
                        "a submodule",
                        "module: symbolic links, submodules and special files are not supported",
                        GitFaultsServerTest::addSubmodule),
                new Fault(
                        "a pointer of Git LFS",
                        "the file is stored in Git LFS, which is not supported",
                        test ->
                                test.repository.commit(
                                        "large.yaml",
                                        "version https://git-lfs.github.com/spec/v1\nsize 1\n")),
                new Fault(
                        "a symbolic link",
                        "link.yaml: symbolic links, submodules",
                        GitFaultsServerTest::addLink),
                new Fault(
                        "history that is rewritten between fetch and read",
                        "the repository cannot be read: ",
                        GitFaultsServerTest::rewriteHistory));
    }

    private static Fault refusal(int status, String reason) {
        return new Fault("the answer " + status, reason, test -> test.git.refuse(status));
    }

    @BeforeEach
    void start() throws IOException {
        repository = GitRepository.in(folder.resolve("served/fleet"), GitFaultsServerTest.class);
        git = new GitHttpServer(folder.resolve("served"), authority.issue("server"));
        authority.writeCertificate(folder, "authority");
        Files.createDirectories(folder.resolve("clone"));
        source = source(git.url("fleet/.git"), ENOUGH);
        syncer = syncer();
        ApiFilter signedIn =
                (request, next) -> {
                    request.attribute(
                            Principal.class,
                            new Principal("user:1", "Alice", Rights.everywhere(Role.VIEWER)));
                    return next.handle(request);
                };
        GitopsHandlers handlers =
                new GitopsHandlers(
                        active::current,
                        store,
                        new GitopsHandlers.Source(
                                git.url("fleet/.git"),
                                Optional.of("main"),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.of(ENOUGH),
                                () -> false),
                        bus,
                        database.database()
                                .transactions(transaction ->
                                        new GitopsHandlers.Stores(
                                                new GitopsStorePg(transaction),
                                                new AuditLogPg(transaction))),
                        InstantSource.system(),
                        (_, commit) -> commit.withoutWords());
        api = ApiServer.start(handlers.handlers(), List.of(signedIn));
    }

    @AfterEach
    void stop() throws Exception {
        mend();
        source.close();
        git.close();
        api.close();
        database.close();
        assertThat(folder.resolve("clone")).isEmptyDirectory();
    }

    private GitSource source(String url, Duration time) {
        return source(url, time, Optional.empty());
    }

    private GitSource source(String url, Duration time, Optional<Path> sshKey) {
        return new GitSource(
                new GitSettings(
                        url,
                        "main",
                        "",
                        Optional.of(folder.resolve("clone")),
                        new GitSettings.Access(
                                "myriarch",
                                Optional.of(() -> new Secret(git.token())),
                                sshKey,
                                Optional.of(folder.resolve("known_hosts")),
                                Optional.of(folder.resolve("authority.crt"))),
                        new GitSettings.Limits(
                                RepositoryLimits.DEFAULT, MOST_BYTES, 4 * MOST_BYTES, time)),
                new Outbound(
                        new Outbound.Settings(
                                List.of(Cidr.parse("127.0.0.0/8"), Cidr.parse("::1/128")),
                                Optional.empty(),
                                Optional.empty())));
    }

    private GitopsSyncer syncer() {
        RepositorySource current =
                new RepositorySource() {
                    @Override
                    public String description() {
                        return source.description();
                    }

                    @Override
                    public Fetch fetch(Optional<String> known, Optional<String> since) {
                        return source.fetch(known, since);
                    }
                };
        return new GitopsSyncer(
                current,
                store,
                active,
                bus,
                InstantSource.system(),
                ENOUGH.multipliedBy(2),
                _ -> new FleetLosses.Losses(0, 0, 0),
                new GitopsSyncer.Followers(
                        List.of(),
                        ENOUGH,
                        new GitopsSyncer.Reconciled() {
                            @Override
                            public boolean is(String revision) {
                                return true;
                            }

                            @Override
                            public void set(String revision) {
                                // Nothing follows here.
                            }
                        }));
    }

    private void replaceSource(GitSource next) {
        source.close();
        source = next;
    }

    /** Ends the fault of the server or the disk. */
    private void mend() throws Exception {
        git.mend();
        if (!faulty.isEmpty()) {
            source.close();
            while (!faulty.isEmpty()) {
                faulty.pop().close();
            }
            source = source(git.url("fleet/.git"), ENOUGH);
        }
    }

    @ParameterizedTest
    @MethodSource("faults")
    void aFaultIsToldAndChangesNothing(Fault fault) throws Exception {
        String first = repository.commit("p.yaml", POLICY.formatted(1));
        assertThat(syncer.sync()).isInstanceOf(SyncOutcome.Applied.class);
        repository.commit("p.yaml", POLICY.formatted(2));
        fault.begin().begin(this);

        assertThat(syncer.sync()).isNotInstanceOf(SyncOutcome.Applied.class);

        Value status = status();
        assertThat(ApiClient.text(status, "state")).isEqualTo("error");
        assertThat(ApiClient.text(status, "appliedCommit.sha")).isEqualTo(first);
        assertThat(
                        ApiClient.text(status, "message")
                                + ApiClient.text(status, "issues.0.file")
                                + ": "
                                + ApiClient.text(status, "issues.0.message"))
                .contains(fault.reason())
                .doesNotContain(git.token() + "@", "Exception");
        assertThat(active.current().map(Snapshot::revision)).contains(first);
        assertThat(halfFiles()).isEmpty();

        mend();
        repository.git("reset", "--quiet", "--hard", first);
        String good = repository.commit("p.yaml", POLICY.formatted(3));
        assertThat(syncer.sync()).isInstanceOf(SyncOutcome.Applied.class);
        assertThat(ApiClient.text(status(), "state")).isEqualTo("ok");
        assertThat(ApiClient.text(status(), "appliedCommit.sha")).isEqualTo(good);
        assertThat(ApiClient.text(status(), "message")).isEmpty();
    }

    private Value status() throws Exception {
        return Json.read(api.get("/gitops/status").body());
    }

    /** What a fetch writes before it is complete. */
    private List<Path> halfFiles() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("clone"))) {
            return files.filter(file ->
                            file.getFileName().toString().matches("incoming_.*|.*tmp.*|.*\\.lock"))
                    .toList();
        }
    }

    private void hang() {
        CountDownLatch release = new CountDownLatch(1);
        faulty.push(release::countDown);
        git.setFault((_, _) -> {
            UninterruptibleWait.await(release);
            return false;
        });
        replaceSource(source(git.url("fleet/.git"), Duration.ofSeconds(1)));
    }

    /** Whether the request asks for objects, and not only which there are. */
    private static boolean fetches(byte[] body) {
        return new String(body, StandardCharsets.ISO_8859_1).contains("command=fetch");
    }

    private static boolean endWithinThePack(HttpExchange exchange, byte[] body) throws IOException {
        if (!fetches(body)) {
            return false;
        }
        exchange.getResponseHeaders().set("Content-Type", "application/x-git-upload-pack-result");
        exchange.sendResponseHeaders(200, 10_000);
        exchange.getResponseBody().write("000dpackfile\n".getBytes(StandardCharsets.US_ASCII));
        exchange.getResponseBody().flush();
        return true;
    }

    private void expire() {
        GitHttpServer late =
                new GitHttpServer(folder.resolve("served"), authority.issueExpired("late"));
        faulty.push(late);
        replaceSource(source(late.url("fleet/.git"), ENOUGH));
    }

    private void changeHostKey() throws IOException {
        SshServer server =
                SshServer.start(folder.resolve("ssh"), "ed25519", GitFaultsServerTest.class);
        faulty.push(server);
        SshServer.makeKey(folder, "other", "ed25519");
        Files.writeString(
                folder.resolve("known_hosts"),
                "[localhost]:%d %s"
                        .formatted(server.port(), Files.readString(folder.resolve("other.pub"))));
        replaceSource(
                source(
                        "ssh://%s@localhost:%d%s"
                                .formatted(
                                        System.getProperty("user.name"),
                                        server.port(),
                                        folder.resolve("served/fleet")),
                        ENOUGH,
                        Optional.of(server.clientKey())));
    }

    private void fillDisk() throws IOException {
        source.close();
        faulty.push(SmallDisk.on(folder.resolve("clone"), "2m", GitFaultsServerTest.class));
        addNoise(6);
    }

    private void addNoise(int mebibytes) throws IOException {
        byte[] noise = new byte[mebibytes << 20];
        new Random(1).nextBytes(noise);
        Files.write(folder.resolve("served/fleet/noise.bin"), noise);
        repository.commit("Add noise");
    }

    private void addManyFiles() throws IOException {
        StringBuilder commit = new StringBuilder();
        commit.append("commit refs/heads/main\ncommitter T <t@e> 0 +0000\ndata 1\nx\n");
        for (int i = 0; i < 200_000; i++) {
            String text = Integer.toString(i);
            commit.append(
                    "M 100644 inline d%d/%d\ndata %d\n%s\n"
                            .formatted(i / 1000, i, text.length(), text));
        }
        Path script = Files.writeString(folder.resolve("import"), commit);
        repository.git(script, "fast-import", "--quiet", "--force");
        // Git would look for similar objects for half a minute.
        repository.git("config", "pack.window", "0");
    }

    private void addSubmodule() {
        String commit = repository.git("rev-parse", "HEAD");
        repository.git("update-index", "--add", "--cacheinfo", "160000," + commit + ",module");
        repository.git("commit", "--quiet", "--message", "Add a submodule");
    }

    private void addLink() throws IOException {
        Files.createSymbolicLink(folder.resolve("served/fleet/link.yaml"), Path.of("/etc/passwd"));
        repository.commit("Add a link");
    }

    /** The server forgets the old commit while we ask for it; with an old clone we ask twice. */
    private void rewriteHistory() {
        replaceSource(source(git.url("fleet/.git"), ENOUGH));
        AtomicBoolean done = new AtomicBoolean();
        git.setFault((_, body) -> {
            if (fetches(body) && done.compareAndSet(false, true)) {
                repository.git("commit", "--quiet", "--amend", "--message", "Again");
                repository.git("reflog", "expire", "--expire=now", "--all");
                repository.git("gc", "--quiet", "--prune=now");
            }
            return false;
        });
    }
}
