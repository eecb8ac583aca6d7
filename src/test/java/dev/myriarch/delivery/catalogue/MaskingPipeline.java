package dev.myriarch.delivery.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.PastedCopy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * A masking entry among other steps, as {@code myrctl add} arranges them.
 *
 * @param mask the entry, and KEY=VALUE for its parameters
 * @param kinds the rows of the {@link MaskingTable} that it covers
 * @param steps the same, with the mask among them, in the order in which they are added
 * @param isRequired the mask is in a parent blueprint, and a boundary requires it
 */
record MaskingPipeline(
        List<String> mask, List<String> kinds, List<List<String>> steps, boolean isRequired) {
    static final List<String> ALL_KINDS =
            List.of("secrets", "emails", "cards", "ipv4", "ipv6", "fields", "patterns");

    /** In the IDs of the mask's processors. */
    static final String NAME = "under-test";

    /** The only test collector with logdedup. */
    static final String OLDEST = "otelcol-0.149.0";

    /** It lacks filter. */
    private static final String NEWEST = "otelcol-0.166.0";

    private static final List<List<String>> OTHER_STEPS =
            List.of(
                    List.of("parse-json"),
                    List.of("parse-logfmt"),
                    List.of("parse-access-log"),
                    List.of("parse-syslog"),
                    List.of("parse-trace-context"),
                    List.of("extract-message"),
                    List.of("deduplicate-logs", "interval=50ms"),
                    List.of("drop-spans", "field=name", "value=plain"),
                    List.of("drop-metric-labels", "names=*", "labels=ssn", "function=sum"),
                    List.of("delete-field", "field=ssn"),
                    List.of("mask-field", "field=owner"));

    /**
     * @param number of the pipeline; the first two have every choice and step
     */
    static MaskingPipeline draw(String entry, int number, String binary, Random random) {
        List<String> kinds = new ArrayList<>(ALL_KINDS);
        Collections.shuffle(kinds, random);
        kinds = number < 2 ? kinds : kinds.subList(0, 1 + random.nextInt(4));
        List<String> mask = new ArrayList<>(List.of(entry, "--name=" + NAME));
        switch (entry) {
            case "mask" -> {
                List<String> find = new ArrayList<>(kinds);
                find.removeAll(List.of("fields", "patterns"));
                mask.add("find=" + String.join(",", find));
                mask.add(
                        "fields=" + (kinds.contains("fields") ? "user.name,pin,geo.home.zip" : ""));
                mask.add("patterns=" + (kinds.contains("patterns") ? "ORD-\\S+" : ""));
                mask.add("keep=cookie_banner,secret.santa/for");
                mask.add("metrics=true");
            }
            case "remove-secrets" -> {
                kinds = number % 2 == 0 ? List.of("secrets") : List.of("secrets", "patterns");
                mask.addAll(number % 2 == 0 ? List.of() : List.of("textPatterns=ORD-\\S+"));
            }
            default -> {
                kinds = List.of("patterns");
                mask.addAll(List.of("field=.", "pattern=ORD-\\S+"));
            }
        }
        List<List<String>> steps = new ArrayList<>(OTHER_STEPS);
        steps.removeIf(_ -> number >= 2 && random.nextBoolean());
        steps.removeIf(step -> !canRun(binary, step.getFirst()));
        steps.add(mask);
        Collections.shuffle(steps, random);
        return new MaskingPipeline(mask, kinds, steps, number % 2 == 1);
    }

    /** Whether the entry has only processors, and the test collector has them. */
    static boolean canRun(String binary, String entry) {
        String config = Catalogue.bundled().entry(entry).configuration().main();
        return config.startsWith("processors:")
                && (!config.contains("logdedup/") || binary.endsWith(OLDEST))
                && !(config.contains("filter/") && binary.endsWith(NEWEST));
    }

    List<String> signals() {
        return switch (mask.getFirst()) {
            case "mask" -> List.of("logs", "traces", "metrics");
            case "remove-secrets" -> List.of("logs", "traces");
            default -> List.of("logs");
        };
    }

    Value render(Path folder) {
        CommandRun.object(
                folder,
                "base.yaml",
                "Blueprint",
                "base",
                """
                config:
                  receivers: {otlp: {protocols: {http: {}}}}
                  exporters: {nop: {}}
                  service:
                    pipelines:
                      logs: {receivers: [otlp], exporters: [nop]}
                      traces: {receivers: [otlp], exporters: [nop]}
                      metrics: {receivers: [otlp], exporters: [nop]}
                """);
        CommandRun.object(folder, "team/b.yaml", "Blueprint", "team", "extends: base");
        CommandRun.object(
                folder,
                "team/f.yaml",
                "Fleet",
                "team",
                "blueprint: team\nselector: {matchAttributes: {team: a}}");
        if (isRequired) {
            add(folder, "base", mask);
            require(folder);
        }
        steps.stream()
                .filter(step -> !isRequired || !step.equals(mask))
                .forEach(step -> add(folder, "team", step));
        CommandRun run = CommandRun.in(folder, "render", "--attr", "team=a");
        assertThat(run.exitCode()).as(run.err()).isZero();
        return YamlReader.read(run.out(), YamlLimits.defaults()).getFirst().toValue();
    }

    /** For remove-secrets, the ID that boundaries have always named. */
    private void require(Path folder) {
        String id =
                mask.getFirst().equals("remove-secrets")
                        ? "redaction/" + NAME
                        : "transform/%s.%s".formatted(mask.getFirst(), NAME);
        CommandRun.object(
                folder,
                "boundary.yaml",
                "Boundary",
                "team",
                """
                directory: team
                agents: {matchAttributes: {team: a}}
                fleets: [team]
                requiredProcessors:
                  - {id: %s, blueprint: base, signals: %s, allowHostReferences: true}
                """
                        .formatted(id, signals()));
    }

    /** Only a copy can be of remove-secrets, so its neighbours are copies too. */
    private void add(Path folder, String blueprint, List<String> words) {
        if (mask.contains("remove-secrets")) {
            PastedCopy.add(folder, blueprint, words.toArray(String[]::new));
            return;
        }
        CommandRun run = new StepRepository(folder).tryAdd(blueprint, words.toArray(String[]::new));
        assertThat(run.exitCode()).as("%s: %s", words, run.err()).isZero();
    }
}
