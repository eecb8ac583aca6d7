package dev.myriarch.fleet.blueprint.expansion;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ListNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ScalarLeaf;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.ListEdit;
import dev.myriarch.fleet.blueprint.collector.ComponentAliases;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.entry.Condition;
import dev.myriarch.fleet.blueprint.entry.SharedConfig;
import dev.myriarch.fleet.blueprint.entry.SourceMarkConfig;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.RetryCopy;
import dev.myriarch.lib.template.Template;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The pipelines and components that a blueprint has, as far as that is known without an agent. */
public final class BlueprintOutline {
    /** Exporters whose {@code sending_queue} can use storage. */
    private static final Set<String> QUEUED =
            Set.of("otlp", "otlp_grpc", "otlphttp", "otlp_http", "kafka");

    private final List<Layer> layers = new ArrayList<>();

    private record Layer(
            Condition when, MapNode config, List<ListEdit> lists, List<String> remove) {}

    public BlueprintOutline(Chain chain) {
        this(chain.layers());
    }

    /**
     * @param blueprints from root to leaf
     */
    public BlueprintOutline(List<Blueprint> blueprints) {
        for (Blueprint blueprint : blueprints) {
            layers.add(
                    new Layer(Condition.ALWAYS, blueprint.config(), blueprint.lists(), List.of()));
            for (Fragment fragment : blueprint.fragments()) {
                Condition when = Condition.of(fragment.when().map(Template::source).orElse(""));
                layers.add(new Layer(when, fragment.config(), fragment.lists(), fragment.remove()));
            }
            MapNode nothing = ConfigNode.emptyMap(blueprint.origin());
            layers.add(new Layer(Condition.ALWAYS, nothing, List.of(), blueprint.remove()));
        }
    }

    /** The keys of the map at {@code path}, each with the condition under which it exists. */
    public Map<String, Condition> keys(String... path) {
        String prefix = String.join("::", path) + "::";
        Map<String, Condition> keys = new LinkedHashMap<>();
        for (Layer layer : layers) {
            if (layer.config().find(List.of(path)).orElse(null) instanceof MapNode map) {
                for (String key : map.entries().keySet()) {
                    keys.put(key, keys.getOrDefault(key, Condition.NEVER).or(layer.when()));
                }
            }
            for (String removed : layer.remove()) {
                keys.replaceAll((key, exists) ->
                        (prefix + key + "::").startsWith(removed + "::")
                                ? exists.unless(layer.when())
                                : exists);
            }
        }
        keys.values().removeIf(Condition.NEVER::equals);
        return keys;
    }

    /**
     * Without the pipeline of {@link RetryCopy}, which an imported blueprint can have. A
     * destination in it would get the lines twice, and once without any mask.
     */
    public Map<String, Condition> pipelines() {
        Map<String, Condition> pipelines = keys("service", "pipelines");
        if (possibleMembers(RetryCopy.PIPELINE, "exporters").equals(List.of(RetryCopy.EXPORTER))) {
            pipelines.remove(RetryCopy.PIPELINE);
        }
        return pipelines;
    }

    /** The condition under which a layer writes a matching value at {@code path}. */
    public Condition writes(Predicate<Value> matches, String... path) {
        Condition result = Condition.NEVER;
        for (Layer layer : layers) {
            Value value =
                    layer.config()
                            .find(List.of(path))
                            .map(ConfigNode::written)
                            .orElse(Value.ofNull());
            if (!value.equals(Value.ofNull()) && matches.test(value)) {
                result = result.or(layer.when());
            }
        }
        return result;
    }

    public boolean canStoreQueue(String exporter) {
        return QUEUED.contains(type(exporter));
    }

    public Condition storesQueue(String exporter) {
        return writes(_ -> true, "exporters", exporter, "sending_queue", "storage");
    }

    /** The batch processor of a pipeline, if it has the same one for every agent. */
    public Optional<String> batchProcessor(String pipeline) {
        return certainProcessor(pipeline, id -> type(id).equals("batch"));
    }

    /** Whether a pipeline gives its data the host's name on every agent. */
    public boolean setsHostName(String pipeline) {
        Predicate<String> isDetector =
                id ->
                        ComponentAliases.presentName(ComponentKind.PROCESSOR, type(id))
                                .equals("resource_detection");
        return certainProcessor(pipeline, isDetector.or(SharedConfig.HOST_PROCESSOR::equals))
                .isPresent();
    }

    /**
     * The receivers, processors or exporters that a pipeline has on at least one agent, in order.
     */
    public List<String> possibleMembers(String pipeline, String role) {
        List<String> path = List.of("service", "pipelines", pipeline, role);
        List<String> members = new ArrayList<>();
        possibleLists(path).forEach(members::addAll);
        for (ListEdit edit : edits(path).toList()) {
            List<String> added = edit.add().map(BlueprintOutline::literals).orElse(List.of());
            if (edit.anchor().isPresent()) {
                members.removeAll(added);
                members.addAll(position(edit.anchor().get(), members), added);
            } else {
                members.addAll(added);
            }
        }
        return members;
    }

    private static int position(ListEdit.Anchor anchor, List<String> members) {
        IntStream present =
                literals(anchor.element()).stream()
                        .mapToInt(members::indexOf)
                        .filter(index -> index >= 0);
        return (anchor.before() ? present.min() : present.map(index -> index + 1).max())
                .orElse(members.size());
    }

    /**
     * The receivers of a pipeline, each with its condition, as if no pasted step marked its source.
     * Those that a template adds or may remove are left out.
     */
    public Map<String, Condition> receivers(String pipeline) {
        return members(pipeline, "receivers");
    }

    /** The same for any list of a pipeline. */
    public Map<String, Condition> members(String pipeline, String role) {
        List<String> path = List.of("service", "pipelines", pipeline, role);
        Map<String, Condition> members = new LinkedHashMap<>();
        for (Layer layer : layers) {
            Consumer<ConfigNode> add =
                    node ->
                            literals(node)
                                    .forEach(id -> members.merge(id, layer.when(), Condition::or));
            Consumer<Predicate<String>> remove =
                    matches ->
                            members.replaceAll((id, when) ->
                                    matches.test(id) ? when.unless(layer.when()) : when);
            layer.config()
                    .find(path)
                    .ifPresent(list -> {
                        remove.accept(id -> !literals(list).contains(id));
                        add.accept(list);
                    });
            for (ListEdit edit : layer.lists()) {
                if (edit.path().equals(path) && !marksSource(edit)) {
                    remove.accept(id -> mayRemove(edit, id));
                    edit.add().ifPresent(add);
                }
            }
            remove.accept(_ ->
                    layer.remove().stream()
                            .anyMatch(each ->
                                    (String.join("::", path) + "::").startsWith(each + "::")));
        }
        members.values().removeIf(Condition.NEVER::equals);
        return members;
    }

    /** Whether a blueprint restates a pipeline of its parents, or takes a receiver out of it. */
    public static boolean detaches(Blueprint blueprint, String pipeline, String receiver) {
        List<String> path = List.of("service", "pipelines", pipeline, "receivers");
        return replaces(blueprint, path)
                || replaces(blueprint, List.of("service", "pipelines", pipeline, "processors"))
                || Stream.concat(
                                blueprint.lists().stream(),
                                blueprint.fragments().stream()
                                        .flatMap(each -> each.lists().stream()))
                        .anyMatch(edit ->
                                edit.path().equals(path)
                                        && !marksSource(edit)
                                        && mayRemove(edit, receiver));
    }

    /** Whether a blueprint takes anything out of a list of its parents. */
    public static boolean shortens(Blueprint blueprint, List<String> path) {
        return Stream.concat(
                        blueprint.lists().stream(),
                        blueprint.fragments().stream().flatMap(each -> each.lists().stream()))
                .anyMatch(edit -> edit.path().equals(path) && edit.remove().isPresent());
    }

    /**
     * Whether a blueprint can leave a defined processor out of a pipeline, for some or all agents.
     */
    public static boolean mayOmit(Blueprint blueprint, List<String> path, String id) {
        Predicate<ListEdit> removes = edit -> edit.path().equals(path) && mayRemove(edit, id);
        Predicate<ListEdit> adds =
                edit ->
                        edit.path().equals(path)
                                && edit.add()
                                        .filter(node -> literals(node).contains(id))
                                        .isPresent();
        return blueprint.lists().stream().anyMatch(removes)
                || (blueprint.parent().isPresent()
                        && blueprint
                                .config()
                                .find(path)
                                .filter(node -> !literals(node).contains(id))
                                .isPresent())
                || blueprint.fragments().stream()
                        .anyMatch(each ->
                                each.lists().stream().anyMatch(removes)
                                        || (each.when().isPresent()
                                                && each.config()
                                                        .find(List.of("processors", id))
                                                        .isEmpty()
                                                && (each.config().find(path).isPresent()
                                                        || each.lists().stream().anyMatch(adds))));
    }

    private static boolean marksSource(ListEdit edit) {
        return edit.add().stream()
                .flatMap(node -> literals(node).stream())
                .anyMatch(id -> id.endsWith(SourceMarkConfig.SUFFIX));
    }

    private static boolean mayRemove(ListEdit edit, String id) {
        return edit.remove()
                .filter(node ->
                        literals(node).contains(id)
                                || literals(node).size() < elements(node).size())
                .isPresent();
    }

    private Optional<String> certainProcessor(String pipeline, Predicate<String> matches) {
        List<String> path = List.of("service", "pipelines", pipeline, "processors");
        List<List<String>> lists = possibleLists(path);
        boolean mayBeRemoved =
                edits(path).anyMatch(edit -> edit.remove().isPresent() && !marksSource(edit));
        return lists.getFirst().stream()
                .filter(id -> !mayBeRemoved && matches.test(id))
                .filter(id -> lists.stream().allMatch(list -> list.contains(id)))
                .findFirst();
    }

    /** The pipelines of the same signal that get a pipeline's data through connectors. */
    public List<String> downstream(String pipeline) {
        List<String> reached = new ArrayList<>(List.of(pipeline));
        for (int index = 0; index < reached.size(); index++) {
            List<String> connectors =
                    new ArrayList<>(possibleMembers(reached.get(index), "exporters"));
            connectors.retainAll(keys("connectors").keySet());
            for (String other : pipelines().keySet()) {
                if (type(other).equals(type(pipeline))
                        && !reached.contains(other)
                        && possibleMembers(other, "receivers").stream()
                                .anyMatch(connectors::contains)) {
                    reached.add(other);
                }
            }
        }
        return reached.subList(1, reached.size());
    }

    /** Whether all data of a pipeline continues in other pipelines. */
    public boolean exportsOnlyToConnectors(String pipeline) {
        return exportsOnlyTo(pipeline, keys("connectors")::containsKey);
    }

    /** Whether all data of a pipeline continues unchanged in other pipelines. */
    public boolean onlyForwards(String pipeline) {
        Predicate<String> isForward = id -> type(id).equals("forward");
        return exportsOnlyTo(pipeline, isForward)
                && possibleMembers(pipeline, "exporters").stream().allMatch(isForward);
    }

    private boolean exportsOnlyTo(String pipeline, Predicate<String> matches) {
        return possibleLists(List.of("service", "pipelines", pipeline, "exporters")).stream()
                .allMatch(ids -> !ids.isEmpty() && ids.stream().allMatch(matches));
    }

    /** Whether a blueprint discards, on some agents, what its parents put at {@code path}. */
    public static boolean replaces(Blueprint blueprint, List<String> path) {
        String joined = String.join("::", path) + "::";
        List<Fragment> fragments = blueprint.fragments();
        return Stream.concat(
                                Stream.of(blueprint.config()),
                                fragments.stream().map(Fragment::config))
                        .anyMatch(config -> config.find(path).isPresent())
                || Stream.concat(
                                blueprint.remove().stream(),
                                fragments.stream().flatMap(each -> each.remove().stream()))
                        .anyMatch(removed -> joined.startsWith(removed + "::"));
    }

    /** The part of a component or pipeline ID before the slash. */
    public static String type(String id) {
        return id.split("/", 2)[0];
    }

    private Stream<ListEdit> edits(List<String> path) {
        return layers.stream()
                .flatMap(layer -> layer.lists().stream())
                .filter(edit -> edit.path().equals(path));
    }

    /** The literal elements of each list that an agent may get at {@code path}; at least one. */
    private List<List<String>> possibleLists(List<String> path) {
        List<List<String>> lists = new ArrayList<>();
        for (Layer layer : layers) {
            layer.config()
                    .find(path)
                    .ifPresent(node -> {
                        if (layer.when().equals(Condition.ALWAYS)) {
                            lists.clear();
                        }
                        lists.add(literals(node));
                    });
        }
        return lists.isEmpty() ? List.of(List.of()) : lists;
    }

    private static List<ConfigNode> elements(ConfigNode node) {
        return node instanceof ListNode list ? list.elements() : List.of(node);
    }

    private static List<String> literals(ConfigNode node) {
        return elements(node).stream()
                .flatMap(element ->
                        element instanceof ScalarLeaf(_, Value.Text(String id))
                                ? Stream.of(id)
                                : Stream.empty())
                .toList();
    }
}
