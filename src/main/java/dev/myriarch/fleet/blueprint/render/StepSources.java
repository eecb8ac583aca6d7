package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.SourceMarkConfig;
import dev.myriarch.lib.base.Nearest;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.SourceMark;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the receivers that a step is limited to, and marks their data or adds the step's operator.
 * Confined to one rendering.
 */
record StepSources(Chain chain, StepTree tree, List<Finding> findings) {
    private static final List<String> RECEIVERS = List.of("receivers");

    /** Whether {@code source} is the receiver's ID, or its part after the slash. */
    static boolean names(String source, String receiver) {
        return stableId(receiver).equals(stableId(source)) || receiver.endsWith("/" + source);
    }

    /**
     * Drops the underscores of the type, so that filelog and file_log give the same ID. The table
     * of renamed types is not used: it grows with each release, which would change rendered bytes.
     */
    private static String stableId(String id) {
        String type = StepTree.type(id);
        return type.replace("_", "") + id.substring(type.length());
    }

    /** Returns the OTTL condition for the source's data; empty if the pipeline gets none. */
    Optional<String> mark(Step step, String source) {
        return receiver(step, source)
                .map(receiver -> {
                    List<String> conditions =
                            tree.members(step.pipeline(), "receivers").stream()
                                    .filter(member ->
                                            behind(step, List.of(member)).contains(receiver))
                                    .map(member ->
                                            SourceMarkConfig.condition(
                                                    mark(step, receiver, member)))
                                    .distinct()
                                    .toList();
                    return conditions.size() == 1
                            ? conditions.getFirst()
                            : "(" + String.join(" or ", conditions) + ")";
                });
    }

    /** Reuses the mark of an earlier step or of a pasted fragment. */
    private String mark(Step step, String receiver, String member) {
        if (behind(step, List.of(member)).size() > 1) {
            findings.add(
                    StepArguments.error(
                            step,
                            "source",
                            "%s mixes the data of %s with other data; move the step to the receiver's own pipeline, or use where instead of source"
                                    .formatted(Quote.of(member), Quote.of(receiver))));
        }
        if (member.endsWith(SourceMarkConfig.SUFFIX)) {
            for (Value action :
                    tree.value(
                                    List.of(
                                            "processors",
                                            member.replaceFirst("^forward/", "resource/"),
                                            "attributes"))
                            .elementsOrEmpty()) {
                if (action.at("key").equals(Value.of(SourceMark.ATTRIBUTE))
                        && action.at("value") instanceof Value.Text(String existing)) {
                    return existing;
                }
            }
        }
        String mark = SourceMarkConfig.label(stableId(receiver));
        String name = SourceMarkConfig.label(stableId(member));
        Value config =
                YamlReader.read(
                                SourceMarkConfig.of(
                                        StepTree.type(step.pipeline()), member, name, mark),
                                YamlLimits.defaults())
                        .getFirst()
                        .toValue();
        for (String section : List.of("processors", "connectors")) {
            config.at(section)
                    .entriesOrEmpty()
                    .forEach((id, settings) -> tree.define(step, List.of(section, id), settings));
        }
        config.at("service")
                .at("pipelines")
                .entriesOrEmpty()
                .forEach((id, lists) ->
                        tree.define(step, List.of("service", "pipelines", id), lists));
        ConfigNode connector =
                ConfigNode.of(Value.of("forward/" + name + SourceMarkConfig.SUFFIX), step.origin());
        tree.edit(
                step,
                StepTree.path(step.pipeline(), "receivers"),
                list ->
                        list.replaceAll(each ->
                                each.toValue().equals(Value.of(member)) ? connector : each));
        return mark;
    }

    /** Returns whether the pipeline has a receiver for them. */
    boolean addOperators(Step step, String source, List<Value> operators) {
        List<String> chosen =
                source.isEmpty()
                        ? feeding(step).stream().filter(StepSources::readsFiles).toList()
                        : receiver(step, source).stream().toList();
        if (!chosen.stream().allMatch(StepSources::readsFiles)
                || declared().stream().noneMatch(StepSources::readsFiles)) {
            findings.add(
                    step.error(
                            "the step %s needs a source that reads log files"
                                    .formatted(step.name())));
            return false;
        }
        for (String receiver : chosen) {
            // The operator tells files apart by their path, and patterns may look at indentation.
            for (String setting : List.of("include_file_path", "preserve_leading_whitespaces")) {
                tree.set(step, List.of("receivers", receiver, setting), Value.of(true));
            }
            operators.forEach(operator ->
                    addOperator(step, List.of("receivers", receiver, "operators"), operator));
        }
        return !chosen.isEmpty();
    }

    private void addOperator(Step step, List<String> path, Value operator) {
        List<Value> present = tree.value(path).elementsOrEmpty();
        if (present.stream().noneMatch(each -> each.at("id").equals(operator.at("id")))) {
            tree.edit(step, path, list -> list.add(ConfigNode.of(operator, step.origin())));
        } else if (!present.contains(operator)) {
            findings.add(
                    step.error(
                            "%s already has an operator with the ID of the step %s; give the step another name"
                                    .formatted(Quote.of(path.get(1)), step.name())));
        }
    }

    private static boolean readsFiles(String id) {
        return StepTree.type(stableId(id)).equals("filelog");
    }

    /** Empty without a finding for a source that only other agents have. */
    private Optional<String> receiver(Step step, String source) {
        List<String> feeding = feeding(step);
        List<String> named =
                feeding.contains(source)
                        ? List.of(source)
                        : feeding.stream().filter(id -> names(source, id)).toList();
        if (named.size() == 1) {
            return Optional.of(named.getFirst());
        }
        if (!named.isEmpty()) {
            findings.add(
                    StepArguments.error(
                            step,
                            "source",
                            "the source %s names several receivers; write an ID, such as %s"
                                    .formatted(Quote.of(source), Quote.of(named.getFirst()))));
        } else if (feeding.stream().anyMatch(id -> id.contains("${"))
                || tree.value(StepTree.path(step.pipeline(), "receivers")) instanceof Value.Text) {
            tree.notWrittenOut(step, StepTree.path(step.pipeline(), "receivers"), "list");
        } else if (declared().stream().noneMatch(id -> names(source, id))) {
            List<String> sources =
                    declared().stream()
                            .flatMap(id -> Stream.of(id, id.substring(id.indexOf('/') + 1)))
                            .toList();
            findings.add(
                    StepArguments.error(
                            step,
                            "source",
                            "blueprint %s has no source %s%s"
                                    .formatted(
                                            chain.leaf().name(),
                                            Quote.of(source),
                                            Nearest.hint(source, sources))));
        } else if (tree.keys(StepTree.PIPELINES).stream()
                .flatMap(each -> tree.members(each, "receivers").stream())
                .anyMatch(id -> names(source, id))) {
            findings.add(
                    Finding.warning(
                                    IssueCode.INVALID_STEP,
                                    step.origin(),
                                    "the step %s does not run, because the source %s sends to another pipeline; move the step there"
                                            .formatted(step.name(), Quote.of(source)))
                            .advisory());
        }
        return Optional.empty();
    }

    private List<String> declared() {
        return Stream.concat(chain.writtenKeys(RECEIVERS).stream(), tree.keys(RECEIVERS).stream())
                .toList();
    }

    private List<String> feeding(Step step) {
        return behind(step, tree.members(step.pipeline(), "receivers"));
    }

    /** Follows forward connectors back to the receivers. */
    private List<String> behind(Step step, List<String> members) {
        if (members.stream().noneMatch(StepSources::isForward)) {
            return members;
        }
        Map<String, List<String>> senders = new HashMap<>();
        for (String pipeline : tree.keys(StepTree.PIPELINES)) {
            if (StepTree.type(pipeline).equals(StepTree.type(step.pipeline()))) {
                tree.members(pipeline, "exporters")
                        .forEach(id ->
                                senders.computeIfAbsent(id, _ -> new ArrayList<>()).add(pipeline));
            }
        }
        Set<String> seen = new LinkedHashSet<>();
        Set<String> visited = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(members);
        while (!open.isEmpty()) {
            String id = open.remove();
            if (seen.add(id) && isForward(id)) {
                senders.getOrDefault(id, List.of()).stream()
                        .filter(visited::add)
                        .forEach(pipeline -> open.addAll(tree.members(pipeline, "receivers")));
            }
        }
        return seen.stream().filter(id -> !isForward(id)).toList();
    }

    private static boolean isForward(String id) {
        return StepTree.type(id).equals("forward");
    }
}
