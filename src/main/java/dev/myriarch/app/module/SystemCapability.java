package dev.myriarch.app.module;

import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.app.settings.Version;
import dev.myriarch.lib.base.CoalescedByKey;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.platform.auth.pg.ExpiringTokensPg;
import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.ExpiringTokenDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.ReadOnlyDto;
import dev.myriarch.platform.system.DatabaseVersion;
import dev.myriarch.platform.system.ServerIdentity;
import dev.myriarch.platform.system.api.SavedFilterHandlers;
import dev.myriarch.platform.system.api.SystemHandlers;
import dev.myriarch.platform.system.pg.SavedFilterStorePg;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Says what this server is, counts for the overview what other capabilities know, and keeps the
 * filters that people save.
 */
public final class SystemCapability implements Capability {
    private final SystemHandlers handlers;
    private final SavedFilterHandlers filters;
    private final Supplier<DatabaseVersion> database;
    private volatile boolean databaseReadOnly;

    /** Whose numbers the overview shows. */
    public record Sources(
            AgentsCapability agents,
            FleetsCapability fleets,
            DataFlowCapability dataFlow,
            RolloutCapability rollouts,
            GitopsCapability gitops,
            ReleasesCapability releases,
            NotificationsCapability notifications) {}

    public SystemCapability(
            ServerSettings settings,
            Core core,
            Supplier<ReadOnlyDto> readOnly,
            Supplier<Optional<Instant>> certificateExpiry,
            Sources sources) {
        core.metrics()
                .gauge(
                        "myriarch_tls_certificate_expiry_timestamp_seconds",
                        "When the certificate of this replica expires, in seconds since 1970; 0 without server.tls.",
                        () ->
                                (double)
                                        certificateExpiry
                                                .get()
                                                .orElse(Instant.EPOCH)
                                                .getEpochSecond());
        database = core.stores().replicas()::database;
        core.metrics()
                .gauge(
                        "myriarch_db_read_only",
                        "1 while the database rejects writes, else 0.",
                        () -> databaseReadOnly ? 1 : 0);
        ServerIdentity identity =
                new ServerIdentity(
                        settings.replica(),
                        Version.current(),
                        settings.web().publicUrl(),
                        ServerIdentity.opampEndpoint(
                                settings.web().hosts().url(), settings.web().opampPath()),
                        core.clock().instant());
        handlers =
                new SystemHandlers(
                        identity,
                        core.stores().replicas(),
                        database,
                        readOnly,
                        certificateExpiry,
                        new SystemHandlers.Overview(
                                shared(sources.agents()::overview),
                                shared(sources.agents()::collectors),
                                shared(sources.agents()::exemptVersions),
                                shared(sources.agents()::troubles),
                                sources.agents()::newestRelease,
                                sources.releases()::latestCollector,
                                () -> expiringTokens(core),
                                sources.notifications()::failingChannels,
                                shared(sources.fleets()::counts),
                                sources.rollouts()::live,
                                sources.rollouts()::regressed,
                                sources.rollouts()::heldRevisions,
                                sources.rollouts()::heldPromotions,
                                shared(sources.rollouts().history()::ofFleets),
                                shared(sources.dataFlow()::overview),
                                sources.gitops().overview()::status),
                        core.clock());
        filters = new SavedFilterHandlers(new SavedFilterStorePg(core.database()), core.clock());
    }

    private static List<ExpiringTokenDto> expiringTokens(Core core) {
        ExpiringTokensPg tokens = new ExpiringTokensPg(core.database());
        return tokens.list(core.clock().instant()).stream()
                .map(token -> new ExpiringTokenDto(token.id(), token.name(), token.expiresAt()))
                .toList();
    }

    /** People of a team see the same fleets, so those who ask at once share the answer. */
    private static <T> Function<FleetScope, T> shared(Function<FleetScope, T> source) {
        Function<Optional<Set<String>>, T> bySeen =
                new CoalescedByKey<>(seen -> source.apply(new FleetScope(seen, seen)));
        return scope -> bySeen.apply(scope.seen());
    }

    @Override
    public void start(JobRunner jobs) {
        jobs.start(
                Job.everywhere(
                        "probe-database",
                        Duration.ofSeconds(10),
                        () -> databaseReadOnly = database.get().readOnly()));
    }

    @Override
    public Map<Operation, ApiHandler> handlers() {
        Map<Operation, ApiHandler> all = new HashMap<>(handlers.handlers());
        all.putAll(filters.handlers());
        return all;
    }
}
