package dev.myriarch.lib.redaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.CommandRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommonSectionsTest {
    private static final String CONFIG =
            """
            receivers:
              otlp: {endpoint: "localhost:4317"}
            processors:
              note: |+
                text

            exporters:
              otlp:
                password: hunter2
            service:
              id: one
            """;
    private static final List<String> PIECES =
            List.of(
                    "\"",
                    "'",
                    "[",
                    "]",
                    "{",
                    "}",
                    "\n",
                    "\r",
                    " ",
                    "\t",
                    "# ",
                    "&a ",
                    "|&a ",
                    "&]",
                    "*a",
                    "|",
                    ": ",
                    "? ",
                    "- ",
                    "\n---\n",
                    "\n...\n",
                    "\u2028",
                    "\uFEFF",
                    "\nreceivers:",
                    "\nservice: ",
                    "\nconnectors: ",
                    "\n<<: ",
                    "!!str ",
                    "password: ");

    private final SecretRedactor redactor = SecretRedactor.withoutHashes();
    private final CommonSections sections = new CommonSections();

    @Test
    void ofTheNextAgentOnlyItsOwnSectionsAndThoseWithSecretsAreRead() {
        assertThat(sections.read(CONFIG, 0, redactor::redactTree)).isPresent();
        List<String> read = new ArrayList<>();

        Optional<Value> next =
                sections.read(
                        CONFIG.replace("one", "two"),
                        0,
                        tree -> {
                            read.addAll(((Value.Mapping) tree).entries().keySet());
                            return redactor.redactTree(tree);
                        });

        assertThat(read).containsExactly("exporters", "service");
        assertThat(next.orElseThrow().toString()).contains("two", "4317").doesNotContain("hunter2");
    }

    @Test
    void theStatementsOfAMaskAreReadOnceForAFleet(@TempDir Path folder) {
        CommandRun.in(folder, "init");
        CommandRun.in(folder, "add", "mask", "--blueprint=linux-host");
        String config =
                CommandRun.in(folder, "render", "--sample=linux")
                        .out()
                        .replaceAll("(?m)^#.*\n", "");
        assertThat(config).contains("transform/mask");
        assertThat(sections.read(config, 0, redactor::redactTree)).isPresent();
        List<String> read = new ArrayList<>();

        Optional<Value> next =
                sections.read(
                        config,
                        0,
                        tree -> {
                            read.addAll(tree.entriesOrEmpty().keySet());
                            return redactor.redactTree(tree);
                        });

        assertThat(next).isEqualTo(ConfigText.parse(config).map(redactor::redactTree));
        assertThat(read).contains("service").doesNotContain("processors");
    }

    @Test
    void theCacheHoldsHundredsOfFleetsAndHasASizeLimit() {
        assertThat(sectionsParsed(400)).isEqualTo(400);
        assertThat(sectionsParsed(400)).isZero();
        assertThat(sectionsParsed(2_200)).isEqualTo(1_800);
        assertThat(sectionsParsed(1)).isOne();
    }

    /** For one agent of each fleet, with a section of 1 kB. */
    private int sectionsParsed(int fleets) {
        List<Value> parsed = new ArrayList<>();
        for (int fleet = 0; fleet < fleets; fleet++) {
            String text = "processors:\n  note: f%d%s\n".formatted(fleet, "x".repeat(1_000));
            Optional<Value> read =
                    sections.read(
                            text,
                            0,
                            tree -> {
                                parsed.add(tree);
                                return tree;
                            });
            assertThat(read).isPresent();
        }
        return parsed.size();
    }

    @Test
    void whatIsReadInSectionsIsWhatIsReadAsAWhole() {
        Random random = new Random(1);
        int divided = 0;
        for (int round = 0; round < 10_000; round++) {
            StringBuilder changed = new StringBuilder(CONFIG);
            for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
                changed.insert(
                        random.nextInt(changed.length() + 1),
                        PIECES.get(random.nextInt(PIECES.size())));
            }
            String text = changed.toString();
            Optional<Value> read = sections.read(text, 0, redactor::redactTree);
            if (read.isPresent()) {
                divided++;
                assertThat(read)
                        .as("%s", text)
                        .isEqualTo(ConfigText.parse(text).map(redactor::redactTree));
            }
        }
        assertThat(divided).isGreaterThan(500);
    }
}
