package dev.myriarch.fleet.blueprint.collector;

import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.RetryCopy;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.base.pipelines.Pipelines.Pipeline;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.IssueCode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds a processor that changes the very batch that its receiver retries; see {@link RetryCopy}.
 * It follows the collector's rule for a fan-out: any one consumer can get the original if all of
 * them declare that they change data. Reports one processor for each receiver, and nothing that
 * depends on a host's references. Confined to one check.
 */
final class RetryCheck {
    /** Limits the depth of the recursion. */
    private static final int MAX_PIPELINES = 100;

    /** In characters of JSON. The time grows with the square of the lists. */
    private static final int MAX_PIPELINES_LENGTH = 32_000;

    private static final int MAX_RECEIVERS = 100;

    /** They take the records out of the batch and report success, so no later error returns. */
    private static final Set<String> BUFFERING = Set.of("batch", "queuebatch", "logdedup");

    private static final Set<String> FILTERS = Set.of("filter", "probabilisticsampler");

    /** OTTL without a condition that sets a constant or deletes keys. */
    private static final Pattern IDEMPOTENT =
            Pattern.compile(
                    "set\\([^,()]++, *+(\"[^\"]*+\"|\\d++|true|false)\\)|(delete_key|keep_keys)\\([^()]*+\\)");

    private static final Set<String> NEVER_FULL = Set.of("nop", "debug", "file");

    private final Value config;
    private final Pipelines pipelines;
    private final Map<List<?>, Boolean> known = new HashMap<>();
    private final Set<List<?>> visited = new HashSet<>();

    private RetryCheck(Value config) {
        this.config = config;
        this.pipelines = Pipelines.withGenerated(config);
    }

    static List<Finding> check(MapNode tree) {
        Map<String, ConfigNode.Entry> receivers = SignalCheck.map(tree, "receivers").entries();
        List<Map.Entry<String, ConfigNode.Entry>> retrying =
                receivers.entrySet().stream()
                        .filter(each -> retries(each.getValue().value()))
                        .limit(MAX_RECEIVERS)
                        .toList();
        if (retrying.isEmpty()) {
            return List.of();
        }
        RetryCheck check = new RetryCheck(tree.toValue());
        return check.canFollow()
                ? retrying.stream()
                        .flatMap(each ->
                                check.finding(each.getKey(), each.getValue().keyOrigin()).stream())
                        .toList()
                : List.of();
    }

    private static boolean retries(ConfigNode receiver) {
        return receiver.toValue().at("retry_on_failure").at("enabled").equals(Value.of(true));
    }

    private static String message(String receiver, String processor) {
        return "while a queue is full, %s retries lines that %s has already processed, which can lose them or change them twice; run \"myrctl fix\""
                .formatted(Quote.of(receiver), Quote.of(processor));
    }

    private boolean canFollow() {
        String text = Json.write(config.at("service").at("pipelines"));
        return pipelines.ids().size() <= MAX_PIPELINES
                && text.length() <= MAX_PIPELINES_LENGTH
                && !text.contains("${");
    }

    private Optional<Finding> finding(String receiver, Origin origin) {
        visited.clear();
        return behind(receiver, false)
                .map(processor ->
                        Finding.info(
                                IssueCode.RETRY_REPEATS_PROCESSOR,
                                origin,
                                message(receiver, processor)))
                .map(Finding::advisory);
    }

    /**
     * @param source a receiver or connector that has the original batch
     * @param failsElsewhere whether another branch can cause the retry
     */
    private Optional<String> behind(String source, boolean failsElsewhere) {
        List<String> targets = targets(source);
        if (!visited.add(List.of(source, failsElsewhere))
                || !targets.stream().allMatch(this::changesData)) {
            return Optional.empty();
        }
        return targets.stream()
                .flatMap(each ->
                        inside(
                                each,
                                failsElsewhere
                                        || others(targets, each)
                                                .anyMatch(other -> canFail(other, 0)))
                                .stream())
                .findFirst();
    }

    private Optional<String> inside(String pipeline, boolean failsElsewhere) {
        List<String> processors = pipelines.get(pipeline).processors();
        for (int index = 0; index < processors.size(); index++) {
            String id = processors.get(index);
            boolean buffers = BUFFERING.contains(type(id));
            boolean removes = buffers || FILTERS.contains(type(id));
            if ((failsElsewhere && removes)
                    || (differsOnSecondRun(id) && (failsElsewhere || canFail(pipeline, index)))) {
                return Optional.of(id);
            }
            if (buffers) {
                return Optional.empty();
            }
        }
        List<String> exporters = pipelines.get(pipeline).exporters();
        if (!exporters.stream().allMatch(this::exporterChangesData)) {
            return Optional.empty();
        }
        return exporters.stream()
                .filter(id -> type(id).equals("forward"))
                .flatMap(id ->
                        behind(
                                id,
                                failsElsewhere
                                        || others(exporters, id).anyMatch(this::exporterCanFail))
                                .stream())
                .findFirst();
    }

    /** Setting an attribute or applying a fixed filter twice gives the same result as once. */
    private boolean differsOnSecondRun(String processor) {
        Value settings = config.at("processors").at(processor);
        return switch (type(processor)) {
            case "transform" ->
                    settings.at("log_statements").elementsOrEmpty().stream()
                            .flatMap(each ->
                                    each instanceof Value.Text(String text)
                                            ? Stream.of(text)
                                            : each.at("statements").textsOrEmpty().stream())
                            .anyMatch(statement -> !IDEMPOTENT.matcher(statement).matches());
            case "filter" -> Json.write(settings).contains("UUID");
            case "attributes", "resource" -> Json.write(settings).contains("\"hash\"");
            default -> false;
        };
    }

    private boolean changesData(String pipeline) {
        return once(
                List.of("changes", pipeline),
                () ->
                        pipelines.get(pipeline).processors().stream()
                                        .anyMatch(id -> !type(id).equals("memorylimiter"))
                                || pipelines.get(pipeline).exporters().stream()
                                        .allMatch(this::exporterChangesData));
    }

    private boolean exporterChangesData(String id) {
        return pipelines.isConnector(id)
                ? targets(id).stream().anyMatch(this::changesData)
                : queue(id).entriesOrEmpty().containsKey("batch");
    }

    /** Whether an error can return from this processor or from what follows it. */
    private boolean canFail(String pipeline, int first) {
        return once(
                List.of("fails", pipeline, first),
                () ->
                        pipelines.get(pipeline).processors().stream()
                                .skip(first)
                                .map(RetryCheck::type)
                                .filter(each ->
                                        BUFFERING.contains(each) || each.equals("memorylimiter"))
                                .findFirst()
                                .map("memorylimiter"::equals)
                                .orElseGet(() ->
                                        pipelines.get(pipeline).exporters().stream()
                                                .anyMatch(this::exporterCanFail)));
    }

    private boolean exporterCanFail(String id) {
        return pipelines.isConnector(id)
                ? targets(id).stream().anyMatch(each -> canFail(each, 0))
                : !NEVER_FULL.contains(type(id))
                        && !queue(id).at("block_on_overflow").equals(Value.of(true));
    }

    /** False for a question that depends on itself, as in a cycle of connectors. */
    private boolean once(List<?> question, BooleanSupplier answer) {
        if (known.putIfAbsent(question, false) == null) {
            known.put(question, answer.getAsBoolean());
        }
        return known.getOrDefault(question, false);
    }

    private List<String> targets(String source) {
        return pipelines
                .receivingFrom(source)
                .filter(each -> type(each.id()).equals("logs"))
                .map(Pipeline::id)
                .toList();
    }

    private Value queue(String exporter) {
        return config.at("exporters").at(exporter).at("sending_queue");
    }

    private static Stream<String> others(List<String> all, String one) {
        return all.stream().filter(each -> !each.equals(one));
    }

    /** Without underscores, so that old and new names match. */
    private static String type(String id) {
        return FieldCheck.type(id).replace("_", "");
    }
}
