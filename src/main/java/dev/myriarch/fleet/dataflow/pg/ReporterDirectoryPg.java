package dev.myriarch.fleet.dataflow.pg;

import dev.myriarch.fleet.dataflow.ReporterDirectory;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.RequestBatcher;
import dev.myriarch.lib.db.RequestBatcher.Outcome;
import dev.myriarch.lib.db.StoredText;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Looks up reporting agents in the inventory. After a restart every report needs a lookup, so
 * concurrent ones share a statement, and each kind uses one connection at a time. Thread-safe.
 */
public final class ReporterDirectoryPg implements ReporterDirectory {
    private static final RequestBatcher.Limits LIMITS =
            new RequestBatcher.Limits(2_000, 250, Duration.ofSeconds(3));

    private static final String CREDENTIALS =
            "SELECT id AS agent_id, credential FROM agents WHERE id = ANY (?)";

    private static final String BY_HOST_NAME =
            """
            SELECT wanted.place, found.id AS agent_id
            FROM unnest(?, ?, ?) WITH ORDINALITY AS wanted (host_name, instance_id, credential, place)
            CROSS JOIN LATERAL (
              SELECT id FROM agents
              WHERE host_name = wanted.host_name AND credential = wanted.credential
                AND kind = 'collector' AND online
                AND coalesce(identifying ->> 'service.instance.id', '') = wanted.instance_id
              LIMIT 2) AS found
            """;

    private record Description(String hostName, String instanceId, String credential) {}

    private final Jdbc jdbc;
    private final RequestBatcher<AgentId, Optional<String>> credentials =
            new RequestBatcher<>(LIMITS, Function.identity(), this::readCredentials);
    private final RequestBatcher<Description, List<AgentId>> collectors =
            new RequestBatcher<>(LIMITS, Function.identity(), this::readCollectors);

    public ReporterDirectoryPg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public Optional<String> credentialOf(AgentId agent) {
        return credentials.ask(agent);
    }

    @Override
    public List<AgentId> onlineCollectors(String hostName, String instanceId, String credential) {
        return collectors.ask(
                new Description(
                        StoredText.column(hostName), StoredText.column(instanceId), credential));
    }

    private List<Outcome<Optional<String>>> readCredentials(List<AgentId> agents) {
        Map<AgentId, String> found =
                jdbc
                        .list(
                                CREDENTIALS,
                                parameters ->
                                        parameters.uuids(
                                                agents.stream().map(AgentId::uuid).toList()),
                                row -> Map.entry(FlowStorePg.agent(row), row.text("credential")))
                        .stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return agents.stream().map(each -> answered(Optional.ofNullable(found.get(each)))).toList();
    }

    private List<Outcome<List<AgentId>>> readCollectors(List<Description> wanted) {
        Map<Long, List<AgentId>> found =
                jdbc
                        .list(
                                BY_HOST_NAME,
                                parameters ->
                                        parameters
                                                .texts(
                                                        wanted.stream()
                                                                .map(Description::hostName)
                                                                .toList())
                                                .texts(
                                                        wanted.stream()
                                                                .map(Description::instanceId)
                                                                .toList())
                                                .texts(
                                                        wanted.stream()
                                                                .map(Description::credential)
                                                                .toList()),
                                row -> Map.entry(row.bigint("place"), FlowStorePg.agent(row)))
                        .stream()
                        .collect(
                                Collectors.groupingBy(
                                        Map.Entry::getKey,
                                        Collectors.mapping(
                                                Map.Entry::getValue, Collectors.toList())));
        return LongStream.rangeClosed(1, wanted.size())
                .mapToObj(place -> answered(found.getOrDefault(place, List.of())))
                .toList();
    }

    private static <A> Outcome<A> answered(A answer) {
        return new Outcome.Answered<>(answer);
    }
}
