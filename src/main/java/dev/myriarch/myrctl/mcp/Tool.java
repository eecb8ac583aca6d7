package dev.myriarch.myrctl.mcp;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What an assistant can ask for: each tool is one operation of the contract, with those of its
 * parameters that help to answer a question.
 *
 * <p>The actions only hold changes back. What lets changes go on is for people: approving a wave,
 * and also resuming or retrying, which can overrule a check when a reason comes with it.
 */
enum Tool implements LowerCaseEnum {
    AGENTS(
            Operation.LIST_AGENTS,
            "Lists agents, which are collectors and their updaters: host, id, state, cause of"
                    + " trouble, fleet and version. Begin here, because other tools need the id.",
            about(
                    "q",
                    "A search: words, or terms such as host=chi-*, component=nginx, blueprint=base, version<0.160.0 and health=dropping_data, with OR and parentheses"),
            about("state", "Only agents in this state"),
            about("fleet", "Only agents of this fleet"),
            about("version", "Only agents that run this version"),
            about("sort", "Name of a field; state puts the worst first")),
    AGENT(
            Operation.GET_AGENT,
            "One agent: what it reports about itself, whether it runs its desired configuration, and what"
                    + " it waits for in rollouts.",
            about("id", "Id of the agent")),
    EVENTS(
            Operation.LIST_AGENT_EVENTS,
            "What happened to an agent, latest first.",
            about("id", "Id of the agent")),
    LOGS(
            Operation.LIST_AGENT_LOGS,
            "The last warnings and errors of an agent's collector, latest first, with repeats folded. Empty unless its fleet has selfTelemetry.",
            about("id", "Id of the agent")),
    TOP(
            Operation.GET_FLOW,
            "The current data flow of every fleet that has selfTelemetry: items received, sent, refused and failed per second, queues, CPU, memory, and how many agents are dropping data."),
    TOP_FLEET(
            Operation.GET_FLEET_FLOW,
            "The current data flow of one fleet by component, with each component's last error, and the agents that are dropping data or are busiest.",
            about("name", "Name of the fleet")),
    TOP_AGENT(
            Operation.GET_AGENT_FLOW,
            "The data flow of one agent by component, why it is dropping data, and its last totals.",
            about("id", "Id of the agent")),
    WHY(
            Operation.EXPLAIN_AGENT,
            "Why an agent has the configuration that it has: which fleet wins, why the agent does"
                    + " not run what Git says, and for each value the file and line it comes from.",
            about("id", "Id of the agent"),
            about("path", "Only values below these keys, such as exporters::otlp_grpc")),
    COMPARISON(
            Operation.GET_AGENT_CONFIG_DIFF,
            "What differs between two configurations of an agent: assigned (what Git says), desired"
                    + " (what the server sends) and effective (what it runs).",
            about("id", "Id of the agent"),
            about("from", "Default: desired"),
            about("to", "Default: effective")),
    PLAN(
            Operation.PLAN_GIT_OPS_REVISION,
            "What a branch would do to the current agents. Changes nothing, and can take"
                    + " minutes.",
            about("branch", "Name of the branch")),
    FLEET_HISTORY(
            Operation.GET_FLEET_HISTORY,
            "What a fleet runs, which commits wait or were stopped, and why. Only next is advice; its question is for a person.",
            about("name", "Name of the fleet")),
    ROLLOUTS(
            Operation.LIST_ROLLOUTS,
            "Lists rollouts, latest first, which of them wait for a person, and which were followed by a regression.",
            about("fleet", "Only rollouts of this fleet"),
            about("status", "Only rollouts with this status"),
            about("active", "true: only unfinished rollouts")),
    ROLLOUT(
            Operation.GET_ROLLOUT,
            "One rollout with its waves. The analysis field has the verdict of the canary analysis: each finding with hosts and measured values, and what is unproven."
                    + " stillChanged names the hosts that run a stopped change. The waiting field says why it is blocked, since"
                    + " when, and what will unblock it.",
            about("id", "Id of the rollout")),
    ROLLOUT_AGENTS(
            Operation.LIST_ROLLOUT_TARGETS,
            "The agents in a rollout. The waiting field says why one is blocked.",
            about("id", "Id of the rollout"),
            about("status", "Only agents with this status"),
            about("agent", "Only the agent with this id"),
            about("sort", "activity: agents in progress come first")),
    RELEASES(
            Operation.LIST_RELEASES,
            "Lists releases of collectors, latest first, with counts of what they break.",
            about("distribution", "Default: otelcol-contrib")),
    WHAT_BREAKS(
            Operation.COMPARE_VERSIONS,
            "What changes and breaks between two versions of collectors, and for which fleets."
                    + " What concerns the most agents comes first.",
            about("distribution", "Default: otelcol-contrib"),
            about("from", "The current version, such as 0.150.0"),
            about("to", "The target version")),
    AUDIT(
            Operation.LIST_AUDIT_EVENTS,
            "The audit log of actions and denied requests, latest first.",
            about("actor", "Name of a person or an API token, or system or gitops"),
            about("action", "Such as rollout.pause, or rollout.* to match a prefix"),
            about("targetId", "ID or name of the target"),
            about("fleet", "Only what is about this fleet"),
            about("result", "success or failure"),
            about("from", "Not before this time, such as 2026-01-31T00:00:00Z"),
            about("to", "Before this time")),
    PAUSE_ROLLOUT(
            Operation.PAUSE_ROLLOUT,
            "CHANGES SOMETHING: pauses the rollout until a person resumes it. Agents in"
                    + " progress will finish.",
            about("id", "Id of the rollout"),
            about("expectedStatus", "The status you last saw; nothing is done if it has changed"),
            about("reason", "Why, in the words of the person who asked for it")),
    ABORT_ROLLOUT(
            Operation.ABORT_ROLLOUT,
            "CHANGES SOMETHING: ends the rollout. Agents keep what they have, so some have the new"
                    + " state and some the old one.",
            about("id", "Id of the rollout"),
            about("expectedStatus", "The status you last saw; nothing is done if it has changed"),
            about("reason", "Why, in the words of the person who asked for it"));

    /** More than that nobody reads, and an assistant forgets what it was asked. */
    private static final Parameter.Whole PAGE = new Parameter.Whole(1, 50);

    /** The latest points of an agent's data flow, and of a finding's series. */
    private static final int MAX_HISTORY = 5;

    /** What fleets use, then what may concern anybody, then the rest. */
    private static final Comparator<JsonObject> BY_CONCERN =
            Comparator.<JsonObject>comparingLong(
                            change -> -change.integer("agents", 0, Long.MAX_VALUE))
                    .thenComparing(change -> !change.text("scope").equals("general"));

    private final Operation operation;
    private final String about;
    private final List<Note> notes;

    /** An argument in words. */
    private record Note(String name, String about) {}

    Tool(Operation operation, String about, Note... notes) {
        this.operation = operation;
        this.about = about;
        this.notes = List.of(notes);
    }

    private static Note about(String name, String about) {
        return new Note(name, about);
    }

    static Optional<Tool> of(String text) {
        return Arrays.stream(values()).filter(each -> each.text().equals(text)).findFirst();
    }

    Operation operation() {
        return operation;
    }

    String about() {
        return about;
    }

    /** Whether it changes anything. A plan is only asked for like an action. */
    boolean isAction() {
        return !operation.method().equals("GET") && this != PLAN;
    }

    /**
     * Long lists lose their end on the way to the assistant. A few releases have hundreds of
     * changes, and the one that matters must not be among those.
     */
    Value arranged(Value answer) {
        return switch (this) {
            case TOP_AGENT -> withLatest(answer, "history");
            case ROLLOUT -> verdictFirst(answer);
            case WHAT_BREAKS -> byConcern(answer);
            default -> answer;
        };
    }

    private static Value withLatest(Value object, String list) {
        List<Value> points = object.at(list).elementsOrEmpty();
        return with(
                object,
                list,
                points.subList(Math.max(0, points.size() - MAX_HISTORY), points.size()));
    }

    private static Value with(Value object, String list, List<Value> elements) {
        Map<String, Value> fields = new LinkedHashMap<>(object.entriesOrEmpty());
        fields.put(list, new Value.Sequence(elements));
        return new Value.Mapping(fields);
    }

    /** Moves the verdict's fields to the front, because a long response loses its last fields. */
    private static Value verdictFirst(Value rollout) {
        Map<String, Value> all = rollout.entriesOrEmpty();
        Map<String, Value> fields = new LinkedHashMap<>();
        for (String name :
                List.of(
                        "id",
                        "status",
                        "next",
                        "analysis",
                        "stillChanged",
                        "rolledBackAfterFailure",
                        "waiting")) {
            if (all.containsKey(name)) {
                fields.put(name, rollout.at(name));
            }
        }
        fields.putAll(all);
        fields.computeIfPresent(
                "analysis",
                (_, analysis) ->
                        with(
                                analysis,
                                "findings",
                                analysis.at("findings").elementsOrEmpty().stream()
                                        .map(each -> withLatest(each, "series"))
                                        .toList()));
        return new Value.Mapping(fields);
    }

    private static Value byConcern(Value answer) {
        JsonObject comparison = JsonObject.ofStored(answer, "the comparison");
        Map<String, Value> fields = new LinkedHashMap<>(comparison.entries());
        for (String list : List.of("breakingChanges", "deprecations")) {
            List<Value> changes =
                    comparison.objects(list).stream()
                            .sorted(BY_CONCERN)
                            .<Value>map(change -> new Value.Mapping(change.entries()))
                            .toList();
            fields.put(list, new Value.Sequence(changes));
        }
        return new Value.Mapping(fields);
    }

    List<Argument> arguments() {
        List<Argument> arguments = new ArrayList<>();
        for (Note note : notes) {
            arguments.add(Argument.of(operation, note.name(), note.about()));
        }
        for (Parameter parameter : operation.query()) {
            switch (parameter.name()) {
                case "limit" ->
                        arguments.add(
                                new Argument(
                                        "limit",
                                        "Maximum number of items (default: 20)",
                                        Argument.Place.QUERY,
                                        PAGE,
                                        false));
                case "offset" ->
                        arguments.add(Argument.of(operation, "offset", "Number of items to skip"));
                default -> {
                    // Only those that have a note.
                }
            }
        }
        return arguments;
    }
}
