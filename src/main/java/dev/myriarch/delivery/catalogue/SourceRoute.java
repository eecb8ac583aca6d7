package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.collector.ComponentAliases;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.entry.Condition;
import dev.myriarch.fleet.blueprint.entry.SourceMarkConfig;
import dev.myriarch.fleet.blueprint.expansion.BlueprintOutline;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * How a receiver's data enters a pipeline.
 *
 * <p>Records don't name their receiver. To limit a step to one, its data takes a pipeline that
 * marks it, and the mark is deleted after the step. The step itself stays in the common pipeline,
 * so limited and unlimited steps have one order. Steps of one source write the same components.
 *
 * @param member in the pipeline's receivers: the receiver, or a forward connector behind it
 * @param isShared the member carries the data of other receivers too
 */
record SourceRoute(
        String receiver, String pipeline, String member, Condition when, boolean isShared) {
    static final String SUFFIX = SourceMarkConfig.SUFFIX;

    static final String UNMARK = SourceMarkConfig.UNMARK;

    static List<SourceRoute> into(BlueprintOutline outline, Collection<String> pipelines) {
        List<SourceRoute> routes = new ArrayList<>();
        for (String pipeline : pipelines) {
            outline.receivers(pipeline)
                    .forEach((member, when) -> {
                        List<String> receivers =
                                behind(outline, BlueprintOutline.type(pipeline), member);
                        receivers.forEach(each ->
                                routes.add(
                                        new SourceRoute(
                                                each,
                                                pipeline,
                                                member,
                                                when,
                                                receivers.size() > 1)));
                    });
        }
        return routes;
    }

    /**
     * @param source a receiver's ID, or its part after the slash
     * @throws MyriarchException unless it names exactly one receiver of the routes
     */
    static List<SourceRoute> of(String source, List<SourceRoute> routes) {
        List<String> all = routes.stream().map(SourceRoute::receiver).distinct().toList();
        List<String> named =
                all.contains(source)
                        ? List.of(source)
                        : all.stream().filter(id -> id.endsWith("/" + source)).toList();
        if (named.size() != 1) {
            throw new MyriarchException(
                    ErrorCode.VALIDATION_FAILED,
                    "the source %s names %s that this entry can process; possible sources: %s"
                            .formatted(
                                    Quote.of(source),
                                    named.isEmpty() ? "no receiver" : "several receivers",
                                    all.isEmpty() ? "none" : String.join(", ", all)));
        }
        return routes.stream().filter(each -> named.contains(each.receiver)).toList();
    }

    private static List<String> behind(BlueprintOutline outline, String signal, String member) {
        Set<String> seen = new LinkedHashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(member));
        while (!open.isEmpty()) {
            String id = open.remove();
            if (seen.add(id) && isForward(id)) {
                outline.pipelines().keySet().stream()
                        .filter(each -> BlueprintOutline.type(each).equals(signal))
                        .filter(each -> outline.possibleMembers(each, "exporters").contains(id))
                        .forEach(each -> open.addAll(outline.receivers(each).keySet()));
            }
        }
        return seen.stream().filter(id -> !isForward(id)).toList();
    }

    private static boolean isForward(String id) {
        return BlueprintOutline.type(id).equals("forward");
    }

    boolean readsFiles() {
        return presentType(receiver).equals("file_log");
    }

    /** In OTTL. */
    String condition() {
        return SourceMarkConfig.condition(label(receiver));
    }

    String connector() {
        return "forward/" + label(member) + SUFFIX;
    }

    String config() {
        return SourceMarkConfig.of(
                BlueprintOutline.type(pipeline), member, label(member), label(receiver));
    }

    /**
     * A label for the ID that needs no quotes, and stays the same when {@code myrctl fix} renames
     * the type.
     */
    private static String label(String id) {
        String present = presentType(id) + id.substring(BlueprintOutline.type(id).length());
        return SourceMarkConfig.label(present);
    }

    private static String presentType(String id) {
        return ComponentAliases.presentName(ComponentKind.RECEIVER, BlueprintOutline.type(id));
    }
}
