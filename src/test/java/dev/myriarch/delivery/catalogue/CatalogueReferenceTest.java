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

                        [Masking rules](masking.md#choices) says which ways to mask are expensive.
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
