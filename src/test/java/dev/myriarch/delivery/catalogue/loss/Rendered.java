package dev.myriarch.delivery.catalogue.loss;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ContentBranch;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.PastedCopy;
import dev.myriarch.testing.SupervisorFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What {@code myrctl render} prints for a plan, after {@code init} and each group of {@code add}.
 *
 * @param reference without samplers, routes, counter and content counters
 * @param gateway without routes and counter
 */
record Rendered(Value reference, Value gateway, Value agent) {
    private static final String BLUEPRINT = "gitops/blueprints/linux-host.yaml";

    /** A user's own processor, whose result shows how often the agent ran it on a record. */
    private static final String OWN_PROCESSOR =
            """
                processors:
                  transform/own:
                    log_statements:
                      - set(log.attributes["runs"], Concat([log.attributes["runs"], "+"], "")) where "${env:TIER}" == "agent"
            """;

    static Rendered of(Plan plan, Path directory) throws IOException {
        myrctl(Files.createDirectories(directory), List.of("init"));
        if (plan.style() != Plan.Style.RELEASED) {
            Path file = directory.resolve(BLUEPRINT);
            String text = Files.readString(file);
            text = SupervisorFile.replace(text, "\n    processors:\n", "\n" + OWN_PROCESSOR);
            text =
                    SupervisorFile.replace(
                            text, "[resource/host]", "[resource/host, transform/own]");
            Files.writeString(file, text);
        }
        Value reference = addAndRender(plan, plan.entries(), directory);
        Path blueprint = directory.resolve(BLUEPRINT);
        String unsampled = Files.readString(blueprint);
        boolean renames =
                plan.trials().stream().anyMatch(each -> each.gateway() == Plan.Gateway.OTHER_NAMES);
        List<String> samplers =
                plan.samplers().stream()
                        .map(line -> renames ? line + " --name=second-" + Entries.name(line) : line)
                        .toList();
        Value gateway = addAndRender(plan, samplers, directory);
        Files.writeString(blueprint, unsampled);
        List<String> others =
                Stream.concat(plan.samplers().stream(), plan.branches().stream()).toList();
        return new Rendered(
                ContentBranch.without(reference), gateway, addAndRender(plan, others, directory));
    }

    private static Value addAndRender(Plan plan, List<String> lines, Path directory)
            throws IOException {
        lines.forEach(line -> add(line, plan.style(), directory));
        if (plan.style() == Plan.Style.RELEASED) {
            removeProtection(directory.resolve(BLUEPRINT));
        }
        String text = myrctl(directory, List.of("render", "--sample", "linux"));
        Value config = YamlReader.read(text, YamlLimits.defaults()).getFirst().toValue();
        assertThat(ContentBranch.isIn(config)).as("the content counters").isTrue();
        if (plan.style() == Plan.Style.RELEASED) {
            assertThat(Json.write(ContentBranch.without(config))).doesNotContain("nop");
        }
        return config;
    }

    /** Up to 0.6.0, init and add wrote no exporter nop for a source. */
    private static void removeProtection(Path blueprint) throws IOException {
        Files.writeString(blueprint, Files.readString(blueprint).replaceAll("(?m)^ +nop/.*\n", ""));
    }

    /** Only a copy can be of remove-secrets. */
    private static void add(String line, Plan.Style style, Path directory) {
        String[] words = line.split(" ");
        if (style != Plan.Style.STEPS || words[0].equals("remove-secrets")) {
            PastedCopy.add(directory, "linux-host", words);
            return;
        }
        List<String> arguments =
                new ArrayList<>(List.of("add", words[0], "--blueprint=linux-host"));
        Stream.of(words)
                .skip(1)
                .forEach(word -> arguments.add(word.startsWith("--") ? word : "--param=" + word));
        myrctl(directory, arguments);
    }

    private static String myrctl(Path directory, List<String> arguments) {
        CommandRun run = CommandRun.in(directory, arguments.toArray(String[]::new));
        assertThat(run.exitCode()).as("%s: %s", arguments, run.transcript()).isZero();
        return run.out();
    }
}
