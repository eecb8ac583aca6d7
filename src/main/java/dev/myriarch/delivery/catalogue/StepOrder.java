package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ProcessingStep;
import dev.myriarch.fleet.blueprint.entry.ProcessingStep.Stage;
import dev.myriarch.fleet.blueprint.expansion.BlueprintOutline;
import dev.myriarch.lib.base.names.MaskNames;
import dev.myriarch.lib.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the processors that need a step's result, whichever was added first. Pure. */
public final class StepOrder {
    /** A parent blueprint may get this one later, and its list edits apply before a child's. */
    public static final String DEBUG_FILTER = "filter/drop-debug-logs";

    private StepOrder() {}

    /**
     * The processors to run before, as far as an agent has them; none for the usual place.
     *
     * @param needLines processors that must get the lines before a parser replaces them
     */
    static List<String> anchors(
            Stage stage, BlueprintOutline outline, String pipeline, List<String> needLines) {
        List<String> members = List.copyOf(outline.possibleMembers(pipeline, "processors"));
        int lastReader = needLines.stream().mapToInt(members::indexOf).max().orElse(-1);
        // Masks in front of a required processor stay first too, because a boundary may require
        // only the second processor of remove-secrets.
        Predicate<String> staysFirst =
                id ->
                        needLines.contains(id)
                                || (members.indexOf(id) < lastReader && masks(outline, id));
        Stream<String> later =
                members.stream()
                        .filter(id -> stage == Stage.LINES || !staysFirst.test(id))
                        .filter(id ->
                                stage(outline, id)
                                        .filter(each -> each.compareTo(stage) > 0)
                                        .isPresent());
        if (stage.compareTo(Stage.RECORDS) < 0) {
            return Stream.concat(later, Stream.of(DEBUG_FILTER)).distinct().toList();
        }
        List<String> output = later.toList();
        return output.isEmpty()
                ? output
                : Stream.concat(output.stream(), outline.batchProcessor(pipeline).stream())
                        .toList();
    }

    /** The steps of earlier stages that would not know the new processor {@code id}. */
    static List<String> earlier(Stage stage, String id, BlueprintOutline outline, String pipeline) {
        return outline.possibleMembers(pipeline, "processors").stream()
                .filter(other ->
                        !id.equals(DEBUG_FILTER)
                                && stageOfStep(other)
                                        .filter(each -> each.compareTo(stage) < 0)
                                        .isPresent())
                .toList();
    }

    /** The processors that may expect a line of text, and would get fields from a new parser. */
    static List<String> readersAfterParser(
            BlueprintOutline outline, String pipeline, List<String> anchors) {
        Stream<String> behindConnectors =
                outline.downstream(pipeline).stream()
                        .flatMap(each -> outline.possibleMembers(each, "processors").stream());
        return Stream.concat(
                        outline.possibleMembers(pipeline, "processors").stream()
                                .dropWhile(id -> !anchors.contains(id)),
                        behindConnectors)
                .filter(id -> mayReadLines(outline, id))
                .distinct()
                .toList();
    }

    /** By its statements, because a user's own processor can be named transform/mask too. */
    private static boolean masks(BlueprintOutline outline, String id) {
        return mentions(outline, id, MaskNames.WITHHELD);
    }

    static boolean mayReadLines(BlueprintOutline outline, String id) {
        return stageOfStep(id).isEmpty()
                && (BlueprintOutline.type(id).equals("redaction") || mentions(outline, id, "body"));
    }

    /** Masking follows the parsers, whose patterns may not match a masked line. */
    static Optional<Stage> stage(BlueprintOutline outline, String id) {
        boolean takesRecords =
                switch (BlueprintOutline.type(id)) {
                    case "batch", "redaction" -> true;
                    case "transform" -> masks(outline, id);
                    case "filter" -> mentions(outline, id, "severity");
                    default -> false;
                };
        return stageOfStep(id).or(() -> Optional.of(Stage.RECORDS).filter(_ -> takesRecords));
    }

    /** The entry that a component's ID names; see {@link InstanceName#idName}. */
    public static Optional<CatalogueEntry> entryOf(String id) {
        String entry = id.substring(id.indexOf('/') + 1).split("\\.", 2)[0];
        return Catalogue.bundled().entries().stream()
                .filter(each -> each.name().equals(entry))
                .findFirst();
    }

    /** Whether a processor sets or deletes the mark that limits steps to one source. */
    public static boolean marksSource(String id) {
        return id.startsWith("resource/") && id.endsWith(SourceRoute.SUFFIX);
    }

    private static Optional<Stage> stageOfStep(String id) {
        return entryOf(id).flatMap(CatalogueEntry::step).map(ProcessingStep::stage);
    }

    private static boolean mentions(BlueprintOutline outline, String id, String word) {
        return outline.writes(settings -> Json.write(settings).contains(word), "processors", id)
                .isPossible();
    }
}
