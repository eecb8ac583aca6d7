package dev.myriarch.myrctl.repo;

import dev.myriarch.delivery.catalogue.AdditionRequest;
import dev.myriarch.delivery.catalogue.CatalogueBodies;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.myrctl.view.TextTable;
import dev.myriarch.platform.gen.CatalogueEntryDto;
import dev.myriarch.platform.gen.CatalogueParameterDto;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The catalogue for a terminal. */
final class CatalogueText {
    private CatalogueText() {}

    static String list(List<CatalogueEntry> entries) {
        StringBuilder out = new StringBuilder();
        for (CatalogueEntry.Category category : CatalogueEntry.Category.values()) {
            List<List<String>> rows = new ArrayList<>();
            rows.add(List.of(category.heading().toUpperCase(Locale.ROOT), "TESTED", "DESCRIPTION"));
            entries.stream()
                    .filter(entry -> entry.category() == category)
                    .forEach(entry ->
                            rows.add(
                                    List.of(
                                            entry.name(),
                                            entry.tested().text(),
                                            entry.description().summary())));
            if (rows.size() > 1) {
                out.append(TextTable.of(rows).stripTrailing()).append("\n\n");
            }
        }
        for (CatalogueEntry.Tested tested : CatalogueEntry.Tested.values()) {
            out.append(tested.text()).append(": ").append(tested.meaning()).append('\n');
        }
        return out + "\"myrctl add ENTRY\" describes an entry\n";
    }

    static String describe(CatalogueEntry entry, InstanceName name) {
        CatalogueEntryDto shown = CatalogueBodies.entry(entry, name);
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("PARAMETER", "TYPE", "DEFAULT", "DESCRIPTION"));
        Map<String, String> examples = new HashMap<>();
        for (CatalogueParameterDto parameter : shown.parameters()) {
            if (StepEntries.isStep(entry) && parameter.name().equals(Catalogue.ENABLED.name())) {
                continue;
            }
            rows.add(
                    List.of(
                            parameter.name(),
                            parameter.allowed().isEmpty()
                                    ? parameter.type()
                                    : String.join("|", parameter.allowed()),
                            parameter.required()
                                    ? "(required)"
                                    : Ellipsis.inMiddle(parameter.value(), 40),
                            parameter.description()));
            if (parameter.required()) {
                examples.put(parameter.name(), parameter.value());
            }
        }
        return "%s: %s\n\n%s\n\n%s\nnothing was written; to add it, run: %s\n"
                .formatted(
                        shown.title(),
                        shown.summary(),
                        TextTable.of(rows).stripTrailing(),
                        needs(entry, name)
                                + shown.helmValues().map(CatalogueText::helmValues).orElse(""),
                        new AdditionRequest(entry, "BLUEPRINT", name, examples, List.of())
                                .orSuccessor()
                                .command());
    }

    static String helmValues(String yaml) {
        return "Helm values for the collector chart (a release of one workload takes the innermost keys):\n"
                + yaml.indent(2);
    }

    /** What the entry needs and loses, and how it is tested. */
    static String needs(CatalogueEntry entry, InstanceName name) {
        List<String> needs = CatalogueBodies.entry(entry, name).needs();
        StringBuilder out = new StringBuilder("Needs:\n");
        needs.forEach(need -> out.append("  - ").append(need).append('\n'));
        boolean hasCredential = InstanceName.hasCredential(entry);
        if (hasCredential && !name.usesHostSecrets()) {
            out.append(
                    "  On a Linux host, variables go into /etc/myriarch/myriarch.env; then restart the supervisor.\n");
            out.append(
                    "  To rotate the value from the server, add the entry with --host-secrets.\n");
        }
        if (hasCredential && name.usesHostSecrets()) {
            out.append("  Give it to the fleet in the server's hosts.secrets before you commit.\n");
        }
        List<String> loses = CatalogueBodies.entry(entry, name).loses();
        if (!loses.isEmpty()) {
            out.append("Loses:\n");
            loses.forEach(loss -> out.append("  - ").append(loss).append('\n'));
        }
        entry.description()
                .documentation()
                .ifPresent(url -> out.append("Documentation: ").append(url).append('\n'));
        return out + "This entry is %s.\n".formatted(entry.tested().meaning());
    }
}
