package dev.myriarch.fleet.agent.api;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.fleet.agent.drift.ConfigComparison;
import dev.myriarch.lib.base.Bulkhead;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.lib.diff.LineDiff;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.lib.yaml.CanonicalYaml;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.gen.ConfigDiffDto;
import dev.myriarch.platform.gen.ConfigDocumentDto;
import dev.myriarch.platform.gen.Query;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** The configurations of one agent, or the reason why one is not there. */
final class AgentConfigs {
    private static final String YAML = "text/yaml";

    /** How markers begin that stand for secrets. */
    private static final String MARKER = "[REDACTED";

    /** What an agent reports may be half a million keys and values, each an object here. */
    private final Bulkhead bulkhead = new Bulkhead(2, Duration.ofSeconds(5));

    private final AgentStore agents;
    private final Function<ConfigHash, Optional<byte[]>> rendered;
    private final SecretRedactor redactor;

    /** Which of the configurations of an agent. */
    enum Source implements LowerCaseEnum {
        /** What Git declares for the agent. */
        ASSIGNED,
        /** What the agent is offered. */
        DESIRED,
        /** What the agent reports. */
        EFFECTIVE;

        static Source of(String text) {
            return valueOf(text.toUpperCase(Locale.ROOT));
        }
    }

    /**
     * @param rendered the text of a configuration that the server rendered
     * @param redactor for what was rendered, as Git may hold secrets; what agents report is without
     *     secrets already
     */
    AgentConfigs(
            AgentStore agents,
            Function<ConfigHash, Optional<byte[]>> rendered,
            SecretRedactor redactor) {
        this.agents = agents;
        this.rendered = rendered;
        this.redactor = redactor;
    }

    private record Known(Source source, ConfigHash hash, Optional<Instant> at) {}

    /** The configuration that there is, or the reason why there is none. */
    private static Known known(Agent agent, Source source) {
        return switch (source) {
            case ASSIGNED ->
                    new Known(
                            source,
                            agent.assignment()
                                    .assigned()
                                    .orElseThrow(() -> notFound(whyNotAssigned(agent))),
                            agent.assignment().assignedAt());
            case DESIRED ->
                    new Known(
                            source,
                            agent.assignment()
                                    .desired()
                                    .orElseThrow(() -> notFound(whyNotDesired(agent))),
                            Optional.empty());
            case EFFECTIVE ->
                    new Known(
                            source,
                            agent.reported()
                                    .effectiveConfig()
                                    .orElseThrow(() -> notFound(whyNotEffective(agent))),
                            agent.reported().effectiveConfigAt());
        };
    }

    ApiResponse document(ApiRequest request, Agent agent, Source source) {
        Known known = known(agent, source);
        return request.unlessKnown(
                List.of(known), () -> ApiResponse.json(document(known).toValue()));
    }

    private ConfigDocumentDto document(Known known) {
        AgentStore.StoredConfig stored = stored(known);
        String body =
                known.source() == Source.EFFECTIVE
                        ? text(stored.body())
                        : bulkhead.take(() -> redactor.redactConfig(text(stored.body())));
        return ConfigDocumentDto.withHash(known.hash().hex())
                .contentType(stored.contentType())
                .body(body)
                .updatedAt(known.at())
                .source(known.source().text())
                .redacted(Optional.of(body.contains(MARKER)));
    }

    private AgentStore.StoredConfig stored(Known known) {
        ConfigHash hash = known.hash();
        return (known.source() == Source.EFFECTIVE
                        ? agents.effectiveConfig(hash)
                        : rendered.apply(hash)
                                .map(body -> new AgentStore.StoredConfig(hash, body, YAML)))
                .orElseThrow(() -> notStored(hash));
    }

    /** What differs line by line, both in the same form and without secrets. */
    ApiResponse compare(ApiRequest request, Agent agent, Source from, Source to) {
        Known before = known(agent, from);
        Known after = known(agent, to);
        boolean withRows = request.required(Query.class).text("detail").equals(Optional.of("rows"));
        return request.unlessKnown(
                List.of(before, after, withRows, ConfigProof.RULES),
                () ->
                        bulkhead.take(
                                () -> ApiResponse.json(diff(before, after, withRows).toValue())));
    }

    private ConfigDiffDto diff(Known before, Known after, boolean withRows) {
        String from = text(stored(before).body());
        String to = text(stored(after).body());
        String redactedFrom = redactor.redactConfig(from);
        String redactedTo = redactor.redactConfig(to);
        Optional<ConfigComparison> comparison = Optional.empty();
        if (withRows) {
            boolean drift =
                    before.source() != Source.EFFECTIVE && after.source() == Source.EFFECTIVE;
            comparison =
                    Optional.of(
                            drift
                                    ? ConfigComparison.drift(
                                            before.hash(), from, after.hash(), to, redactor)
                                    : ConfigComparison.exact(redactedFrom, redactedTo));
        }
        return ConfigDiffDto.withFrom(before.source().text())
                .to(after.source().text())
                .fromHash(before.hash().hex())
                .toHash(after.hash().hex())
                .diff(LineDiff.hunks(plain(redactedFrom), plain(redactedTo)))
                .comparison(comparison.map(ConfigComparisonBodies::of));
    }

    /** Collectors report keys in an order of their own. */
    private static String plain(String text) {
        try {
            List<YamlNode> documents = YamlReader.read(text, YamlLimits.defaults());
            return documents.size() == 1
                    ? text(CanonicalYaml.write(documents.getFirst().toValue()))
                    : text;
        } catch (YamlException asItIs) {
            return text;
        }
    }

    private static String whyNotAssigned(Agent agent) {
        if (!agent.assignment().error().isEmpty()) {
            return "nothing is assigned: " + agent.assignment().error();
        }
        return agent.assignment()
                .fleet()
                .map(fleet -> "fleet " + fleet + " has not rendered a configuration yet")
                .orElse("nothing is assigned: the agent matches no fleet");
    }

    private static String whyNotDesired(Agent agent) {
        return agent.assignment().assigned().isPresent()
                ? "a configuration is assigned, but the agent has no desired configuration yet"
                : "no desired configuration: " + whyNotAssigned(agent);
    }

    private static String whyNotEffective(Agent agent) {
        return Capabilities.REPORTS_EFFECTIVE_CONFIG.isIn(agent.description().capabilities())
                ? "the agent has not reported its effective configuration yet"
                : "the agent does not report its effective configuration: it does not have the"
                        + " capability "
                        + Capabilities.REPORTS_EFFECTIVE_CONFIG.text();
    }

    private static MyriarchException notStored(ConfigHash hash) {
        return notFound("configuration " + hash + " is no longer stored");
    }

    private static MyriarchException notFound(String message) {
        return new MyriarchException(ErrorCode.NOT_FOUND, message);
    }

    private static String text(byte[] body) {
        return new String(body, StandardCharsets.UTF_8);
    }
}
