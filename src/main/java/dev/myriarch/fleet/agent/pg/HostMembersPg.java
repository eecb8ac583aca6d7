package dev.myriarch.fleet.agent.pg;

import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.RequestBatcher;
import dev.myriarch.platform.domain.AgentId;
import java.util.List;
import java.util.UUID;

/**
 * Reads which agents a host credential has. Every reconnect of an installed host needs a lookup, so
 * concurrent ones share a statement. Thread-safe.
 */
final class HostMembersPg {
    /** The subquery hides the length of the array, so that PostgreSQL keeps one plan. */
    private static final String FIND =
            """
            SELECT credential, agent FROM unnest((SELECT ?::uuid[])) AS credential,
              unnest((SELECT ARRAY[h.collector_id, h.updater_id]
                FROM enrollment_tokens c JOIN enrolled_hosts h ON h.id = c.host_id
                WHERE c.id = credential AND c.revoked_at IS NULL AND c.last_used_at IS NOT NULL)) AS agent
            WHERE agent IS NOT NULL
            """;

    private record Member(UUID credential, UUID agent) {}

    private final Database database;
    private final RequestBatcher<Member, Boolean> reads;

    HostMembersPg(Database database, RequestBatcher.Limits limits) {
        this.database = database;
        reads = new RequestBatcher<>(limits, member -> member, this::answer);
    }

    boolean contains(UUID credential, AgentId agent) {
        Member member = new Member(credential, agent.uuid());
        return database.isExclusive() ? read(List.of(member)).contains(member) : reads.ask(member);
    }

    private List<RequestBatcher.Outcome<Boolean>> answer(List<Member> wanted) {
        List<Member> found = read(wanted);
        return wanted.stream()
                .<RequestBatcher.Outcome<Boolean>>map(
                        member -> new RequestBatcher.Outcome.Answered<>(found.contains(member)))
                .toList();
    }

    private List<Member> read(List<Member> wanted) {
        return database.list(
                FIND,
                parameters -> parameters.uuids(wanted.stream().map(Member::credential).toList()),
                row -> new Member(row.uuid("credential"), row.uuid("agent")));
    }
}
