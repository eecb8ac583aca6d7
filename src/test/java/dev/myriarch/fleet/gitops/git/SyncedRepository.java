package dev.myriarch.fleet.gitops.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.pg.CommitHistoryPg;
import dev.myriarch.fleet.gitops.pg.GitopsStorePg;
import dev.myriarch.fleet.gitops.pg.ReconciledRevision;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.fleet.gitops.sync.FleetLosses;
import dev.myriarch.fleet.gitops.sync.GitopsSyncer;
import dev.myriarch.fleet.gitops.sync.SyncOutcome;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.GitHttpServer;
import dev.myriarch.testing.GitRepository;
import dev.myriarch.testing.TestCertificate;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** A Git repository that a leader syncs over HTTPS into a database without agents. */
final class SyncedRepository implements AutoCloseable {
    private final TestDatabase test = TestDatabase.create();
    private final GitopsStorePg store = new GitopsStorePg(test.database());
    private final ActiveSnapshot active = new ActiveSnapshot(store, "https://myriarch.test");
    private final GitHttpServer server;
    private final GitSource source;
    private final GitopsSyncer syncer;

    final CommitHistoryPg history = new CommitHistoryPg(test.database());
    final GitRepository git;

    SyncedRepository(Path folder) throws IOException {
        TestCertificate authority = TestCertificate.authority("ca");
        authority.writeCertificate(folder, "ca");
        git = GitRepository.in(folder.resolve("served/fleet"), SyncedRepository.class);
        server = new GitHttpServer(folder.resolve("served"), authority.issue("server"));
        var access =
                new GitSettings.Access(
                        "myriarch",
                        Optional.of(() -> new Secret(server.token())),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(folder.resolve("ca.crt")));
        Duration limit = Duration.ofMinutes(2);
        source =
                new GitSource(
                        new GitSettings(
                                server.url("fleet/.git"),
                                "main",
                                "",
                                Optional.of(folder.resolve("clone")),
                                access,
                                new GitSettings.Limits(
                                        RepositoryLimits.DEFAULT, 1 << 20, 16 << 20, limit)),
                        new Outbound(
                                new Outbound.Settings(
                                        List.of(Cidr.parse("127.0.0.0/8"), Cidr.parse("::1/128")),
                                        Optional.empty(),
                                        Optional.empty())));
        InstantSource clock = InstantSource.system();
        syncer =
                new GitopsSyncer(
                        source,
                        store,
                        active,
                        new DirectBus(),
                        clock,
                        limit,
                        _ -> FleetLosses.Losses.NONE,
                        new GitopsSyncer.Followers(
                                List.of(),
                                limit,
                                new ReconciledRevision(
                                        new KeyValueStorePg(test.database(), clock), "test")));
    }

    /** Syncs a valid revision, and returns it. */
    String apply() throws InterruptedException {
        assertThat(syncer.sync()).isInstanceOf(SyncOutcome.Applied.class);
        return active().revision();
    }

    void reject() throws InterruptedException {
        assertThat(syncer.sync()).isInstanceOf(SyncOutcome.Invalid.class);
    }

    void hold() throws InterruptedException {
        assertThat(syncer.sync()).isInstanceOf(SyncOutcome.HeldBack.class);
    }

    /** The next sync starts without a clone. */
    void changeLeader() {
        source.close();
        syncer.beginTerm();
    }

    Snapshot active() {
        return active.current().orElseThrow();
    }

    void execute(String sql) {
        test.database().update(sql, Jdbc.Binder.NONE);
    }

    @Override
    public void close() {
        source.close();
        server.close();
        test.close();
    }
}
