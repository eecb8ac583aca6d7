package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Parameter;
import dev.myriarch.fleet.blueprint.entry.ProcessingStep.Stage;
import dev.myriarch.lib.base.Nearest;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The entries that a blueprint's steps can use, in all their versions. Immutable. */
public final class StepEntries {
    private static final Pattern OTHER_SECTION = Pattern.compile("(?m)^(?!processors:)\\w");
    private static final Pattern COMPONENT_ID = Pattern.compile("(?m)^ {2}(\\w\\S*):");
    private static final StepEntries BUNDLED =
            new StepEntries(
                    Stream.concat(
                                    Catalogue.read(
                                            "earlier-steps.yaml",
                                            CatalogueEntry.Category.PROCESSING)
                                            .stream(),
                                    Catalogue.bundled().entries().stream()
                                            .filter(StepEntries::isStep))
                            .toList());

    private final Map<Step.Use, CatalogueEntry> versions = new LinkedHashMap<>();
    private final Map<String, Integer> latest = new LinkedHashMap<>();

    /**
     * @param entries those of one name are its versions, oldest first
     */
    public StepEntries(List<CatalogueEntry> entries) {
        for (CatalogueEntry entry : entries) {
            versions.put(
                    new Step.Use(entry.name(), latest.merge(entry.name(), 1, Integer::sum)), entry);
        }
    }

    public static StepEntries bundled() {
        return BUNDLED;
    }

    /**
     * A step only processes the data of its pipeline, and needs nothing from the Helm chart. The
     * step for remove-secrets is mask.
     */
    public static boolean isStep(CatalogueEntry entry) {
        return entry.category() == CatalogueEntry.Category.PROCESSING
                && !entry.signals().isEmpty()
                && !entry.name().equals("remove-secrets")
                && entry.configuration().chart().preset().isEmpty()
                && !OTHER_SECTION.matcher(entry.configuration().main()).find();
    }

    public Map<Step.Use, CatalogueEntry> versions() {
        return Collections.unmodifiableMap(versions);
    }

    /** Empty for a step that only names a processor. */
    public Optional<CatalogueEntry> of(Step step) {
        return step.use().map(versions::get);
    }

    public Optional<Step.Use> latest(String entry) {
        return Optional.ofNullable(latest.get(entry)).map(number -> new Step.Use(entry, number));
    }

    /** The latest version, if the step uses an earlier one. */
    public Optional<Step.Use> upgrade(Step step) {
        return step.use()
                .flatMap(use -> latest(use.entry()).filter(each -> each.version() > use.version()));
    }

    /** The message for a name that has no {@link #latest} version. */
    public String notFound(String entry) {
        if (entry.equals("remove-secrets")) {
            return "remove-secrets is not a step; use mask";
        }
        if (Catalogue.bundled().entries().stream().anyMatch(each -> each.name().equals(entry))) {
            return ReferenceEntries.role(Catalogue.bundled().entry(entry))
                    .map(role ->
                            "%s is not a step; list it under %s".formatted(entry, role.field()))
                    .orElse(
                            "%s is not a step; \"myrctl add %1$s\" adds it as a fragment"
                                    .formatted(entry));
        }
        String hint = Nearest.hint(entry, latest.keySet());
        return "the catalogue has no step "
                + Quote.of(entry)
                + (hint.isEmpty()
                        ? "; \"myrctl add step\" lists them. For a step of a newer release, upgrade myrctl and all server replicas"
                        : hint);
    }

    /** A step has {@code when} instead of the parameter that turns a fragment off. */
    public static List<Parameter> parameters(CatalogueEntry entry) {
        return entry.parameters().stream().filter(each -> !each.equals(Catalogue.ENABLED)).toList();
    }

    /** The IDs of the processors that a step defines, in running order. */
    public List<String> processors(Step step) {
        return of(step).map(entry -> processors(entry, new InstanceName(step.name())))
                .orElse(List.of());
    }

    public static List<String> processors(CatalogueEntry entry, InstanceName name) {
        return COMPONENT_ID
                .matcher(name.expand(entry.configuration().main()))
                .results()
                .map(match -> match.group(1).replace("<id>", name.idName(entry)))
                .toList();
    }

    /** Empty for a step that can precede any other. */
    public Optional<Stage> stage(Step step) {
        return step.use().isEmpty()
                ? stageOfProcessor(step.name())
                : of(step).flatMap(CatalogueEntry::step).map(ProcessingStep::stage);
    }

    /** The entry that the ID names, which need not exist; see {@link InstanceName#idName}. */
    public static String entryOfProcessor(String id) {
        return id.substring(id.indexOf('/') + 1).split("\\.", 2)[0];
    }

    public Optional<Stage> stageOfProcessor(String id) {
        return latest(entryOfProcessor(id))
                .map(versions::get)
                .flatMap(CatalogueEntry::step)
                .map(ProcessingStep::stage);
    }

    /** Whether the entry adds an operator to file receivers, and so precedes all processors. */
    public static boolean runsInReceiver(CatalogueEntry entry) {
        return entry.step().flatMap(ProcessingStep::operator).isPresent();
    }
}
