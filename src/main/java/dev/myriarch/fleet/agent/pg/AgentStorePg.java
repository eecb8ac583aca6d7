package dev.myriarch.fleet.agent.pg;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.AgentFacets;
import dev.myriarch.fleet.agent.AgentHeatmap;
import dev.myriarch.fleet.agent.AgentPage;
import dev.myriarch.fleet.agent.AgentQuery;
import dev.myriarch.fleet.agent.AgentStanding;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.agent.AgentVocabulary;
import dev.myriarch.fleet.agent.AgentWrite;
import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.fleet.agent.ConflictCause;
import dev.myriarch.fleet.agent.ListPosition;
import dev.myriarch.fleet.agent.ResumePoint;
import dev.myriarch.fleet.agent.SharedTrouble;
import dev.myriarch.fleet.agent.Workload;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.BatchRow;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.RequestBatcher;
import dev.myriarch.lib.db.Row;
import dev.myriarch.lib.db.StoredText;
import dev.myriarch.lib.db.Write;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.FleetScope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.eclipse.jgit.lib.StoredConfig;

/** The inventory in PostgreSQL: agents, their events, what they reported. Thread-safe. */
public final class AgentStorePg implements AgentStore {
    /** More than a replica has agents; each of them waits for one read at a time. */
    private static final int MOST_WAITING = 20_000;

    private static final int MOST_TOGETHER = 100;

    /** Their rows are locked meanwhile, and each page has room for a few new versions only. */
    private static final int CHANGED_TOGETHER = 250;

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Database database;
    private final AgentListingPg listing;
    private final AgentStandingsPg standings;
    private final RevokedAgentsPg revoked;
    private final HostMembersPg hostMembers;
    private final RequestBatcher<AgentId, Optional<Agent>> reads =
            new RequestBatcher<>(
                    new RequestBatcher.Limits(MOST_WAITING, MOST_TOGETHER, PATIENCE),
                    // Two who ask for one agent are answered with one read each.
                    id -> id,
                    this::readAll);

    public AgentStorePg(Database database) {
        this.database = database;
        this.listing = new AgentListingPg(database);
        this.standings = new AgentStandingsPg(database);
        var limits = new RequestBatcher.Limits(MOST_WAITING, MOST_TOGETHER, PATIENCE);
        this.revoked = new RevokedAgentsPg(database, limits);
        this.hostMembers = new HostMembersPg(database, limits);
    }

    @Override
    public Optional<Agent> find(AgentId id) {
        return database.isExclusive() ? read(id) : reads.ask(id);
    }

    /** Callers of {@link #find} whose read has not begun. */
    public int waitingReads() {
        return reads.waiting();
    }

    private Optional<Agent> read(AgentId id) {
        return database.one(
                AgentSql.FIND, parameters -> parameters.uuid(id.uuid()), AgentRow::read);
    }

    /** Many agents that come at once are read with one statement. */
    private List<RequestBatcher.Outcome<Optional<Agent>>> readAll(List<AgentId> ids) {
        if (ids.size() == 1) {
            return List.of(new RequestBatcher.Outcome.Answered<>(read(ids.getFirst())));
        }
        Map<AgentId, Agent> found = new HashMap<>();
        findAll(ids).forEach(agent -> found.put(agent.id(), agent));
        return ids.stream()
                .<RequestBatcher.Outcome<Optional<Agent>>>map(id ->
                        new RequestBatcher.Outcome.Answered<>(Optional.ofNullable(found.get(id))))
                .toList();
    }

    @Override
    public List<Agent> findAll(Collection<AgentId> ids) {
        return find(AgentSql.FIND_ALL, ids);
    }

    @Override
    public List<Agent> findBriefly(Collection<AgentId> ids) {
        return find(AgentSql.FIND_BRIEFLY, ids);
    }

    @Override
    public Map<AgentId, Long> rowVersions(Collection<AgentId> ids) {
        List<UUID> uuids = ids.stream().map(AgentId::uuid).distinct().toList();
        return database
                .list(
                        AgentSql.ROW_VERSIONS,
                        parameters -> parameters.uuids(uuids),
                        row -> Map.entry(new AgentId(row.uuid("id")), row.bigint("version")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private List<Agent> find(String sql, Collection<AgentId> ids) {
        if (ids.isEmpty()) {
            return List.of();
        }
        List<UUID> uuids = ids.stream().map(AgentId::uuid).distinct().toList();
        return database.list(sql, parameters -> parameters.uuids(uuids), AgentRow::read);
    }

    @Override
    public AgentPage list(AgentQuery query) {
        return listing.list(query);
    }

    @Override
    public AgentPage listAfter(AgentQuery query, ListPosition position) {
        return listing.listAfter(query, position);
    }

    @Override
    public long total(AgentQuery query) {
        return listing.total(query);
    }

    @Override
    public List<AgentId> matching(AgentQuery query) {
        return listing.matching(query);
    }

    @Override
    public List<String> collectorVersions() {
        return listing.collectorVersions();
    }

    @Override
    public AgentVocabulary vocabulary(FleetScope fleets) {
        return new AgentVocabularyPg(database, fleets);
    }

    @Override
    public AgentFacets facets(AgentQuery query) {
        return listing.facets(query);
    }

    @Override
    public AgentHeatmap map(AgentQuery query, int limit) {
        return listing.map(query, limit);
    }

    @Override
    public List<Workload> workloads(AgentQuery query) {
        return WorkloadsPg.list(database, query);
    }

    @Override
    public Map<AgentId, AgentStanding> standings(Collection<AgentId> ids) {
        return ids.isEmpty() ? Map.of() : standings.of(ids);
    }

    @Override
    public List<SharedTrouble> troubles(int limit, FleetScope fleets) {
        return standings.troubles(limit, fleets);
    }

    @Override
    public boolean write(AgentId id, List<AgentWrite> changes, Instant now) {
        return write(id, Optional.empty(), changes, now);
    }

    @Override
    public boolean write(
            AgentId id, Optional<UUID> connection, List<AgentWrite> changes, Instant now) {
        if (changes.isEmpty()) {
            return true;
        }
        AgentWrites writes = AgentWrites.of(id, connection, changes, now);
        return writes.hit(database.write(id.uuid(), writes.statements()));
    }

    @Override
    public boolean takeBack(AgentId id, AgentWrite.Online older, Instant since, Instant now) {
        return hit(
                id,
                AgentSql.TAKE_BACK,
                parameters ->
                        parameters
                                .text(older.replica())
                                .text(older.transport())
                                .text(older.remoteAddress())
                                .uuid(older.connection().orElse(null))
                                .instant(since)
                                .instant(now)
                                .instant(now)
                                .uuid(id.uuid())
                                .instant(since));
    }

    @Override
    public boolean disconnect(AgentId id, Holder holder, Disconnection end, Instant now) {
        List<Write> writes = new ArrayList<>();
        writes.add(
                new BatchRow(id.uuid())
                        .text("replica", holder.replica())
                        .text("holder", holder.connection().map(UUID::toString))
                        .instant("at", now)
                        .text("cause", end.cause().text())
                        .text("reason", end.reason())
                        .text("seen", end.seen().map(Instant::toString))
                        .text(
                                "sequence",
                                end.resumePoint().map(point -> Long.toString(point.sequence())))
                        .text("fingerprint", end.resumePoint().map(ResumePoint::fingerprint))
                        .in(AgentSql.OFFLINE));
        for (AgentEvent event : end.events()) {
            writes.add(EventWrites.ofChange(event));
        }
        return database.write(id.uuid(), writes)[0] == 1;
    }

    @Override
    public List<AgentId> markReplicaOffline(String replica, DisconnectCause cause, Instant now) {
        return inPieces(
                database.list(
                        AgentSql.OF_REPLICA,
                        parameters -> parameters.text(replica),
                        AgentStorePg::id),
                (jdbc, piece) ->
                        jdbc.list(
                                AgentSql.REPLICA_OFFLINE,
                                parameters ->
                                        parameters
                                                .instant(now)
                                                .text(cause.text())
                                                .instant(now)
                                                .text(replica)
                                                .uuids(piece),
                                AgentStorePg::id));
    }

    @Override
    public List<AgentId> markStaleOffline(
            Instant before, Instant now, Function<AgentId, AgentEvent> event) {
        return inPieces(
                database.list(
                        AgentSql.STALE,
                        parameters -> parameters.instant(before).instant(before),
                        AgentStorePg::id),
                (jdbc, piece) -> {
                    for (String lock : AgentSql.LOCK_WITH_HEARTBEATS) {
                        List<AgentId> _ =
                                jdbc.list(
                                        lock,
                                        parameters -> parameters.uuids(piece),
                                        AgentStorePg::id);
                    }
                    List<AgentId> stale =
                            jdbc.list(
                                    AgentSql.STALE_OFFLINE,
                                    parameters ->
                                            parameters
                                                    .instant(now)
                                                    .instant(now)
                                                    .instant(before)
                                                    .uuids(piece),
                                    AgentStorePg::id);
                    EventWrites.addOfChanges(jdbc, stale.stream().map(event).toList());
                    return stale;
                });
    }

    /**
     * One statement for a whole fleet would run into its timeout every time, and block the agents
     * that are reconnecting meanwhile.
     */
    private List<AgentId> inPieces(
            List<AgentId> agents, BiFunction<Jdbc, List<UUID>, List<AgentId>> change) {
        return agents.stream()
                .map(AgentId::uuid)
                .gather(Gatherers.windowFixed(CHANGED_TOGETHER))
                .flatMap(
                        piece -> database.inTransaction(jdbc -> change.apply(jdbc, piece)).stream())
                .toList();
    }

    @Override
    public List<AgentId> touchLastSeen(Map<AgentId, Instant> lastSeen) {
        // The oldest first: a flush can take many seconds, and those are the next to count as
        // silent.
        List<AgentId> all =
                lastSeen.entrySet().stream()
                        .sorted(Map.Entry.comparingByValue())
                        .map(Map.Entry::getKey)
                        .toList();
        return touch(AgentSql.TOUCH, touch(AgentSql.HEAR, all, lastSeen), lastSeen);
    }

    /** Returns those that the statement left out. */
    private List<AgentId> touch(String sql, List<AgentId> agents, Map<AgentId, Instant> lastSeen) {
        List<AgentId> left = new ArrayList<>();
        for (List<AgentId> some :
                agents.stream().gather(Gatherers.windowFixed(CHANGED_TOGETHER)).toList()) {
            List<UUID> ids = some.stream().map(AgentId::uuid).toList();
            List<String> times = some.stream().map(lastSeen::get).map(String::valueOf).toList();
            left.addAll(
                    database.list(
                            sql,
                            parameters -> parameters.uuids(ids).texts(times),
                            AgentStorePg::id));
        }
        return left;
    }

    @Override
    public Optional<ConfigHash> componentSetOf(String serviceName, String version) {
        return database.one(
                AgentSql.COMPONENT_SET_OF,
                parameters -> parameters.text(serviceName).text(version),
                row -> new ConfigHash(row.text("components_hash")));
    }

    @Override
    public Optional<Map<String, List<String>>> components(ConfigHash set) {
        return database.one(
                AgentSql.COMPONENTS,
                parameters -> parameters.text(set.hex()),
                row -> componentsOf(row.text("components")));
    }

    @Override
    public boolean requestRestart(AgentId id, Instant now) {
        return hit(
                id,
                AgentSql.REQUEST_RESTART,
                parameters -> parameters.instant(now).uuid(id.uuid()));
    }

    @Override
    public boolean takeRestart(AgentId id, Instant requested) {
        return take(AgentSql.TAKE_RESTART, id, requested);
    }

    @Override
    public List<AgentId> takeOldRestarts(Instant before) {
        return changed(AgentSql.TAKE_OLD_RESTARTS, parameters -> parameters.instant(before));
    }

    @Override
    public boolean requestResync(AgentId id, Instant now) {
        return hit(
                id, AgentSql.REQUEST_RESYNC, parameters -> parameters.instant(now).uuid(id.uuid()));
    }

    @Override
    public void confirmRestoredOffer(AgentId id, Instant now) {
        boolean _ =
                hit(
                        id,
                        AgentSql.CONFIRM_RESTORED_OFFER,
                        parameters -> parameters.instant(now).uuid(id.uuid()));
    }

    @Override
    public boolean takeResync(AgentId id, Instant requested) {
        return take(AgentSql.TAKE_RESYNC, id, requested);
    }

    private boolean take(String sql, AgentId id, Instant requested) {
        return hit(id, sql, parameters -> parameters.uuid(id.uuid()).instant(requested));
    }

    @Override
    public boolean releaseCredential(AgentId id, Instant now) {
        return hit(
                id,
                AgentSql.RELEASE_CREDENTIAL,
                parameters -> parameters.instant(now).uuid(id.uuid()));
    }

    @Override
    public boolean revoke(AgentId id, Instant now) {
        return hit(id, AgentSql.REVOKE, parameters -> parameters.instant(now).uuid(id.uuid()));
    }

    @Override
    public Optional<Revocation> revocation(AgentId id) {
        return revoked.find(id);
    }

    @Override
    public boolean isHostMember(AgentId id, UUID credential) {
        return hostMembers.contains(credential, id);
    }

    @Override
    public boolean rebind(
            AgentId id, String bound, String credential, Map<String, String> labels, Instant now) {
        return hit(
                id,
                AgentSql.REBIND,
                parameters ->
                        parameters
                                .text(credential)
                                .json(StoredText.json(labels))
                                .instant(now)
                                .uuid(id.uuid())
                                .text(bound));
    }

    @Override
    public boolean recordConflict(AgentId id, int claims, ConflictCause cause, Instant now) {
        return hit(
                id,
                AgentSql.RECORD_CONFLICT,
                parameters ->
                        parameters
                                .instant(now)
                                .integer(claims)
                                .text(StoredText.of(cause.text()))
                                .uuid(id.uuid()));
    }

    @Override
    public List<AgentId> forgetConflicts(Instant before) {
        return changed(AgentSql.FORGET_CONFLICTS, parameters -> parameters.instant(before));
    }

    @Override
    public boolean storeProof(AgentId id, ConfigProof proof) {
        BatchRow row = new BatchRow(id.uuid());
        ProofJson.put(row, proof);
        return database.write(id.uuid(), List.of(row.in(ReportSql.STORE)))[0] == 1;
    }

    @Override
    public Optional<StoredConfig> effectiveConfig(ConfigHash hash) {
        return database.one(
                AgentSql.EFFECTIVE,
                parameters -> parameters.text(hash.hex()),
                row ->
                        new StoredConfig(
                                new ConfigHash(row.text("hash")),
                                row.bytes("body"),
                                row.text("content_type")));
    }

    @Override
    public Set<AgentId> withEffectiveText(Collection<AgentId> ids, String text) {
        List<UUID> uuids = ids.stream().map(AgentId::uuid).toList();
        return Set.copyOf(
                database.list(
                        AgentSql.WITH_EFFECTIVE_TEXT,
                        parameters -> parameters.uuids(uuids).text(text),
                        row -> new AgentId(row.uuid("id"))));
    }

    @Override
    public void addEvent(AgentEvent event) {
        // No hit means that the agent was deleted meanwhile, and its events with it.
        database.write(event.agent().uuid(), List.of(EventWrites.of(event, Optional.empty())));
    }

    @Override
    public List<StoredEvent> events(AgentId id, Optional<Long> before, int limit) {
        return database.list(
                before.isPresent() ? AgentSql.EVENTS_BEFORE : AgentSql.EVENTS,
                parameters -> {
                    parameters.uuid(id.uuid());
                    before.ifPresent(event -> parameters.uuid(id.uuid()).bigint(event));
                    parameters.integer(limit);
                },
                row -> new StoredEvent(row.bigint("id"), event(row)));
    }

    @Override
    public boolean delete(AgentId id) {
        return hit(id, AgentSql.DELETE, parameters -> parameters.uuid(id.uuid()));
    }

    private boolean hit(AgentId id, String sql, Jdbc.Binder binder) {
        return database.write(id.uuid(), List.of(new Write.Single(sql, binder)))[0] == 1;
    }

    /** In a transaction, because that is repeated when it meets another one that has many rows. */
    private List<AgentId> changed(String sql, Jdbc.Binder binder) {
        return database.inTransaction(jdbc -> jdbc.list(sql, binder, AgentStorePg::id));
    }

    private static AgentId id(Row row) {
        return new AgentId(row.uuid("id"));
    }

    private static AgentEvent event(Row row) {
        return new AgentEvent(
                new AgentId(row.uuid("agent_id")),
                row.instant("at"),
                row.text("type"),
                row.text("severity"),
                row.text("text"),
                Json.read(row.text("details")) instanceof Value.Mapping details
                        ? details
                        : Value.emptyMapping());
    }

    private static Map<String, List<String>> componentsOf(String json) {
        Map<String, List<String>> components = new LinkedHashMap<>();
        if (Json.read(json) instanceof Value.Mapping(Map<String, Value> kinds)) {
            kinds.forEach((kind, types) -> {
                if (types instanceof Value.Sequence(List<Value> elements)) {
                    components.put(
                            kind,
                            elements.stream()
                                    .filter(Value.Text.class::isInstance)
                                    .map(element -> ((Value.Text) element).value())
                                    .toList());
                }
            });
        }
        return components;
    }
}
