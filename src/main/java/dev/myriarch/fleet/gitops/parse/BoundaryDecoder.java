package dev.myriarch.fleet.gitops.parse;

import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.fleet.blueprint.render.RequiredProcessor;
import dev.myriarch.fleet.gitops.model.Boundary;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.lib.base.Glob;
import dev.myriarch.platform.domain.IssueCode;
import dev.myriarch.platform.domain.Selector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads boundaries. */
final class BoundaryDecoder {
    private static final int MAX_REQUIRED_PROCESSORS = 20;

    private BoundaryDecoder() {}

    /** Empty for a boundary in the wrong place or with an invalid directory: it limits nothing. */
    static Optional<Boundary> decode(ObjectMeta meta, ObjectView spec, Issues issues) {
        if (meta.origin().file().contains("/")) {
            issues.error(
                    IssueCode.BOUNDARY_VIOLATION,
                    meta.at("kind"),
                    "a Boundary must be in the repository's root directory; move it to a file such as boundaries.yaml");
            return Optional.empty();
        }
        Selector agents = SelectorDecoder.decode(spec.object("agents"), issues);
        List<String> fleets = fleets(spec, issues);
        List<String> policies =
                spec.has("policies") ? spec.texts("policies") : List.of(RolloutPolicy.DEFAULT_NAME);
        Optional<Fleet.After> after = FleetDecoder.after(spec, issues);
        return directory(spec, issues)
                .map(directory ->
                        new Boundary(
                                meta,
                                directory,
                                agents,
                                fleets,
                                policies,
                                spec.texts("executors"),
                                after,
                                requiredProcessors(meta.name(), directory, spec, issues)));
    }

    private static List<RequiredProcessor> requiredProcessors(
            String boundary, String directory, ObjectView spec, Issues issues) {
        List<ObjectView> entries = spec.objects("requiredProcessors");
        if (entries.size() > MAX_REQUIRED_PROCESSORS) {
            issues.error(
                    IssueCode.INVALID_FIELD,
                    spec.at("requiredProcessors"),
                    "must have at most %d entries".formatted(MAX_REQUIRED_PROCESSORS));
            return List.of();
        }
        List<RequiredProcessor> required = new ArrayList<>();
        for (ObjectView entry : entries) {
            List<String> signals =
                    entry.has("signals") ? entry.texts("signals") : RequiredProcessor.SIGNALS;
            if (signals.isEmpty()) {
                issues.error(
                        IssueCode.INVALID_FIELD,
                        entry.at("signals"),
                        "must have at least one signal; omit it to require the processor for all");
            }
            Optional<String> id = processorId(entry, issues);
            if (id.isEmpty()) {
                continue;
            }
            required.add(
                    new RequiredProcessor(
                            boundary,
                            directory,
                            id.get(),
                            entry.text("blueprint", ""),
                            Set.copyOf(signals),
                            entry.flag("allowHostReferences", false),
                            entry.origin()));
        }
        return List.copyOf(required);
    }

    /** A step is required through its last processor, because data has then passed all of them. */
    private static Optional<String> processorId(ObjectView entry, Issues issues) {
        if (entry.has("id") == entry.has("step") || (entry.has("id") && entry.has("name"))) {
            issues.error(
                    entry.has("id") ? IssueCode.INVALID_FIELD : IssueCode.MISSING_FIELD,
                    entry.at("id"),
                    "needs either id, or step with an optional name");
            return Optional.empty();
        }
        if (entry.has("id")) {
            return entry.text("id");
        }
        StepEntries entries = StepEntries.bundled();
        String step = entry.text("step", "");
        String name = entry.text("name", step);
        Optional<CatalogueEntry> found = entries.latest(step).map(entries.versions()::get);
        if (found.isEmpty()) {
            issues.error(
                    IssueCode.INVALID_FIELD,
                    entry.at("step"),
                    step.contains("@")
                            ? "write the entry without a version; the blueprint decides that"
                            : entries.notFound(step));
        } else if (!InstanceName.isValid(name)) {
            issues.error(IssueCode.INVALID_FIELD, entry.at("name"), StepDecoder.NAME_RULE);
        } else if (StepEntries.runsInReceiver(found.get())) {
            issues.error(
                    IssueCode.INVALID_FIELD,
                    entry.at("step"),
                    "%s runs in receivers, so it cannot be required".formatted(step));
        } else {
            return Optional.of(
                    StepEntries.processors(found.get(), new InstanceName(name)).getLast());
        }
        return Optional.empty();
    }

    /** Accepts the slashes with which CODEOWNERS writes a directory. */
    private static Optional<String> directory(ObjectView spec, Issues issues) {
        String directory = spec.text("directory", "").replaceAll("^\\.?/|/$", "");
        if (Arrays.stream(directory.split("/", -1)).allMatch(BoundaryDecoder::isPlainName)) {
            return Optional.of(directory);
        }
        issues.error(
                IssueCode.INVALID_FIELD,
                spec.at("directory"),
                "must be one directory below the root, such as teams/payments: no wildcards, no backslashes, and no part that starts with a dot");
        return Optional.empty();
    }

    private static boolean isPlainName(String name) {
        return !name.isEmpty()
                && !name.startsWith(".")
                && name.equals(name.strip())
                && name.chars().noneMatch(each -> "*?[\\".indexOf(each) >= 0);
    }

    private static List<String> fleets(ObjectView spec, Issues issues) {
        List<String> patterns = spec.has("fleets") ? spec.texts("fleets") : List.of("*");
        for (int index = 0; index < patterns.size(); index++) {
            if (!Glob.isValid(patterns.get(index))) {
                issues.error(
                        IssueCode.INVALID_FIELD,
                        spec.at("fleets[" + index + "]"),
                        "malformed pattern; it may contain * ? [a-z] and [^a-z]");
            }
        }
        return patterns.stream().filter(Glob::isValid).toList();
    }
}
