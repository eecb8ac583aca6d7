package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.yaml.Documents;
import dev.myriarch.delivery.edit.yaml.YamlLocation;
import dev.myriarch.delivery.edit.yaml.YamlSite;
import dev.myriarch.fleet.blueprint.collector.ComponentAliases;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.yaml.YamlNode.ScalarNode;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the old names that a fix leaves in queries, filters and other texts of any object. Only
 * their author knows what they should become: during the rollout, a query needs both names. Pure.
 */
public final class RemainingMentions {
    /** Not a part of a host name, a file path or a pipeline's ID. */
    private static final Pattern ID =
            Pattern.compile("(?<![\\w./-])(\\w++)(?:/[\\w-]*+|(?![.-]\\w))");

    private static final Pattern BATCH_METRIC = Pattern.compile("otelcol_processor_batch_");

    /** An old type that is also a receiver and a protocol. */
    private static final String AMBIGUOUS = "otlp";

    /** Fields with prose, or with the names of objects and fragments. */
    private static final Set<String> OTHER_NAMES =
            Set.of("name", "description", "blueprint", "extends", "fleets");

    /**
     * @param message has names only, because the text around them may be a secret
     */
    public record Found(String file, int line, String message) {}

    private RemainingMentions() {}

    /**
     * @param references the scalars that are known to be IDs, which are renamed or reported as kept
     */
    static List<Found> ofRenames(
            Snapshot snapshot,
            Documents documents,
            List<ComponentRename> renames,
            Set<YamlSite> references) {
        Map<String, List<ComponentRename>> byType =
                renames.stream().collect(Collectors.groupingBy(each -> each.alias().oldName()));
        return search(
                snapshot,
                documents,
                location ->
                        location.node() instanceof ScalarNode scalar
                                        && !references.contains(
                                                new YamlSite(
                                                        location.file().path(), scalar.position()))
                                ? inText(location, byType)
                                : nestedReceivers(location));
    }

    /** The uses of the metrics that only the batch processor reports. */
    public static List<Found> ofBatchMetrics(Snapshot snapshot, Collection<RepositoryFile> files) {
        return search(
                snapshot,
                new Documents(files),
                location ->
                        BATCH_METRIC
                                .matcher(location.text())
                                .results()
                                .map(match ->
                                        found(
                                                location,
                                                match,
                                                "still uses a metric of the batch processor")));
    }

    private static List<Found> search(
            Snapshot snapshot, Documents documents, Function<YamlLocation, Stream<Found>> finder) {
        return snapshot.objects().stream()
                .filter(object -> !(object instanceof SampleAgent))
                .flatMap(object -> YamlLocation.of(documents.of(object.meta())).at("spec").stream())
                .flatMap(YamlLocation::tree)
                .flatMap(finder)
                .distinct()
                .sorted(Comparator.comparing(Found::file).thenComparingInt(Found::line))
                .toList();
    }

    private static Stream<Found> inText(
            YamlLocation text, Map<String, List<ComponentRename>> byType) {
        if (OTHER_NAMES.contains(text.entry().step()) && !text.path().contains("config")) {
            return Stream.empty();
        }
        return ID.matcher(text.text())
                .results()
                .flatMap(match ->
                        byType.getOrDefault(match.group(1), List.of()).stream()
                                .filter(rename -> mayMean(match.group(), rename, text))
                                .min(Comparator.comparingInt(rename -> rename.id().length()))
                                .map(rename ->
                                        found(
                                                text,
                                                match,
                                                "still mentions the %s %s, whose new ID is %s"
                                                        .formatted(
                                                                rename.alias().kind().singular(),
                                                                rename.id(),
                                                                rename.newId())))
                                .stream());
    }

    /** The start of an ID counts, because a regular expression can continue it. */
    private static boolean mayMean(String written, ComponentRename rename, YamlLocation text) {
        return (rename.id().startsWith(written) || rename.id().contains("[["))
                && (!written.equals(AMBIGUOUS) || isAbout(rename.alias().kind(), text));
    }

    /** By the text, its key, or a setting beside it such as {@code source_labels: [exporter]}. */
    private static boolean isAbout(ComponentKind kind, YamlLocation text) {
        Stream<String> beside =
                text.entry().parent().stream()
                        .flatMap(YamlLocation::children)
                        .filter(each -> !each.step().equals(text.entry().step()))
                        .flatMap(YamlLocation::elements)
                        .map(YamlLocation::text);
        return Stream.concat(Stream.of(text.text(), text.entry().step()), beside)
                .map(each -> each.toLowerCase(Locale.ROOT))
                .anyMatch(each -> each.contains(kind.singular()) || each.contains("component"));
    }

    /** These are definitions of their own, so they count without a rename. */
    private static Stream<Found> nestedReceivers(YamlLocation creator) {
        if (!ComponentMentions.type(creator.step()).equals("receiver_creator")) {
            return Stream.empty();
        }
        return creator.at("receivers").stream()
                .flatMap(YamlLocation::children)
                .flatMap(nested ->
                        ComponentAliases.byOldName(
                                ComponentKind.RECEIVER, ComponentMentions.type(nested.step()))
                                .map(alias ->
                                        new Found(
                                                nested.file().path(),
                                                nested.start().position().line(),
                                                "%s starts the receiver %s by its old name; %s is known from collector %s"
                                                        .formatted(
                                                                creator.step(),
                                                                nested.step(),
                                                                alias.newName(),
                                                                alias.since())))
                                .stream());
    }

    private static Found found(YamlLocation text, MatchResult match, String message) {
        return new Found(
                text.file().path(),
                text.file().lineOf((ScalarNode) text.node(), match),
                text.entry().step() + " " + message);
    }
}
