package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.testing.GoldenFiles;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class CatalogueReferenceTest {
    @Test
    void theReferencePageListsEveryEntry() {
        StringBuilder page =
                new StringBuilder(
                        """
                        # Catalogue entries

                        `myrctl add ENTRY` shows an entry's parameters and what it needs; [the guide](../operate/catalogue.md)
                        explains the rest. Most processing entries are [steps](steps.md). `CatalogueReferenceTest` writes this page.

                        The expensive ways to mask are `remove-secrets`, the `patterns` of `mask`, and any [choice](../operate/mask-data.md#choices)
                        that most records match, such as `find=ipv4` on an access log. Each `mask` or `remove-secrets` also takes up to about one CPU second
                        when the collector starts. See [the measurements](../develop/benchmarks.md#cpu-of-processing-steps).
                        """);
        for (CatalogueEntry.Category category : CatalogueEntry.Category.values()) {
            page.append(
                    "\n## %s\n\n| Entry | Description | Tested |\n| --- | --- | --- |\n"
                            .formatted(category.heading()));
            for (CatalogueEntry entry : Catalogue.bundled().entries()) {
                if (entry.category() == category) {
                    page.append(
                            "| `%s` | %s | %s |\n"
                                    .formatted(
                                            entry.name(),
                                            entry.description().summary(),
                                            entry.tested().text()));
                }
            }
        }
        GoldenFiles.checkFile(Path.of("docs/reference/catalogue.md"), page.toString());
    }
}
