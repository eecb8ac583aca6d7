package dev.myriarch.fleet.masking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.fleet.blueprint.render.MaskSteps;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.masking.MaskingChange.Kind;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.testing.Seeds;
import dev.myriarch.testing.StepBlueprints;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A pipeline is written as {@code name: receivers > processors > exporters}. */
final class MaskingDiffTest {
    private static final String COMPONENTS =
            """
            receivers: {otlp: {}, syslog: {}}
            connectors: {forward: {}}
            exporters: {otlp: {endpoint: a}, otlp/other: {endpoint: b}, nop: {}}
            processors:
              batch: {}
              redaction: {blocked_values: [card]}
              redaction/renamed: {blocked_values: [card]}
              redaction/other: {blocked_values: [mail]}
              transform/own: {log_statements: ['replace_pattern(log.body, "[0-9]+", "***")']}
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    {use: mask@1, with: {find: [secrets, emails]}} | {use: mask@1, with: {find: [emails]}} | lost logs: mask no longer finds secrets
                    {use: mask@1} | {use: mask@1, with: {find: [secrets, cards]}} | gained logs: mask now finds cards
                    {use: mask@1} | {use: mask@1, with: {find: [cards]}} | lost logs: mask no longer finds secrets; gained logs: mask now finds cards
                    {use: mask@1, with: {fields: [a, b]}} | "" | lost logs: mask no longer finds secrets; lost logs: mask no longer masks the fields a, b
                    "" | {use: mask@1} | gained logs: mask now finds secrets
                    {use: mask@1} | {use: mask@1, name: renamed} | ""
                    {use: mask@1} | {use: mask@1, with: {metrics: true}} | ""
                    {use: mask@1, with: {find: [secrets, cards]}} | {use: mask@1}, {use: mask@1, name: more, with: {find: [cards]}} | ""
                    {use: mask@1, with: {patterns: [a, b]}} | {use: mask@1, with: {patterns: [b]}} | lost logs: mask no longer finds 1 pattern
                    {use: mask@1, with: {patterns: [a]}} | {use: mask@1, with: {patterns: [b]}} | altered logs: mask has an edited pattern
                    {use: mask@1, with: {patterns: [a]}} | {use: mask@1, with: {patterns: [b, a]}} | gained logs: mask now finds 1 pattern
                    {use: mask-field@1, with: {field: a}} | {use: mask-field@1, with: {field: .}} | lost logs: mask-field no longer masks the field a; gained logs: mask-field now masks the body
                    {use: mask-field@1, with: {field: a}} | {use: mask-field@1, with: {field: a, pattern: x}} | lost logs: mask-field no longer masks the whole value
                    {use: mask-field@1, with: {field: a, pattern: y}} | {use: mask-field@1, with: {field: a, pattern: x}} | altered logs: mask-field has an edited pattern
                    {use: mask-field@1, with: {field: a}} | {use: mask-field@1, with: {field: a, replacement: gone}} | altered logs: mask-field has another replacement
                    {use: mask-field@1, with: {field: a}} | {use: mask-field@1, source: app, with: {field: a}} | lost logs: mask-field is limited by a new source
                    {use: mask-field@1, where: a=b, with: {field: a}} | {use: mask-field@1, with: {field: a}} | gained logs: mask-field is no longer limited by where
                    {use: mask-field@1, source: app, with: {field: a}} | {use: mask-field@1, source: app, with: {field: a}}, {use: mask-field@1, name: more, source: other, with: {field: a}} | gained logs: more also masks the field a
                    {use: mask@1} | {use: parse-json@1}, {use: mask@1} | ""
                    {use: mask@1} | {use: mask@2} | ""
                    {use: mask@1} | {use: mask@2, with: {keep: [a]}} | lost logs: mask has a new value in keep
                    {use: mask@2} | {use: mask@2, with: {keep: [a]}} | lost logs: mask has a new value in keep
                    {use: mask@2} | {use: mask@1} | ""
                    {use: mask@1, with: {patterns: [a, b]}} | {use: mask@1, with: {patterns: [c]}} | altered logs: mask has 2 edited or removed patterns
                    {use: delete-field@1, with: {field: card}} | "" | lost logs: delete-field no longer deletes the field card
                    "" | {use: delete-field@1, with: {field: card}} | gained logs: delete-field now deletes the field card
                    """)
    void comparesStepsByTheirArguments(String before, String after, String expected) {
        assertThat(texts(MaskingDiff.of(rendered(before), rendered(after)))).isEqualTo(expected);
    }

    /** {@link MaskingChange#asMissing} edits the text, so it must follow each rewording. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                            {use: mask@1} | '' | logs: mask does not find secrets
                            {use: mask@1, with: {fields: [a]}} | {use: mask@1} | logs: mask does not mask the field a
                    {use: delete-field@1, with: {field: a}} | '' | logs: delete-field does not delete the field a
                    """)
    void missingMaskingDoesNotClaimThatTheFleetHadIt(String inGit, String offered, String text) {
        assertThat(MaskingDiff.of(rendered(inGit), rendered(offered)).changes())
                .extracting(each -> each.asMissing().text())
                .containsExactly(text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    logs: otlp > redaction, batch > otlp | logs: otlp >> otlp | lost logs: the processor redaction no longer masks
                    logs: otlp > transform/own > otlp | logs/2: otlp > batch > otlp/other | lost logs: the processor transform/own no longer masks
                    logs: otlp > redaction > otlp | logs: otlp > redaction/other > otlp | lost logs: the processor redaction no longer masks; gained logs: the processor redaction/other now masks
                    logs: otlp, syslog > redaction > otlp | logs: otlp > redaction > otlp; logs/2: syslog >> otlp | lost logs: the processor redaction no longer masks on one of the paths
                    logs: otlp > redaction > otlp | logs/2: otlp > redaction/renamed > otlp | ''
                    logs: otlp > redaction > otlp | logs: otlp >> forward; logs/2: forward > redaction > otlp | ''
                    logs: otlp >> otlp; traces: otlp > redaction > otlp | logs: otlp >> otlp | ''
                    logs: otlp > redaction > otlp | logs: otlp > redaction > otlp; logs/2: syslog >> otlp/other | ''
                    logs: otlp > redaction > otlp | logs: otlp > redaction > otlp; logs/2: otlp >> nop | ''
                    logs: otlp >> otlp | logs: otlp >> otlp; logs/2: syslog > redaction > otlp | gained logs: the processor redaction now masks
                    logs: otlp > batch > otlp | logs: otlp >> otlp | ''
                    logs: otlp > redaction > otlp | logs: otlp > redaction > otlp; logs/2: otlp >> otlp/other | lost logs: the processor redaction does not mask on the new path from otlp to otlp/other
                    logs: otlp > redaction > otlp | logs: otlp > redaction > otlp; logs/2: otlp >> otlp | lost logs: the processor redaction no longer masks on one of the paths
                    logs: otlp > redaction > otlp | logs: otlp > redaction > otlp; logs/2: otlp > redaction/renamed > otlp/other | ''
                    logs: otlp > redaction > otlp | logs: otlp > redaction > otlp, otlp/other | ''
                    logs: otlp > redaction > otlp | logs: otlp > redaction > otlp, forward; logs/2: forward >> otlp/other | ''
                    logs: otlp > redaction > otlp | logs: otlp > redaction > otlp; traces: otlp >> otlp/other | ''
                    logs: otlp > redaction > otlp; logs/2: syslog >> otlp/other | logs: otlp > redaction > otlp; logs/2: syslog, otlp >> otlp/other | lost logs: the processor redaction does not mask on the new path from otlp to otlp/other
                    logs: otlp > redaction > otlp; logs/2: otlp >> file | logs: otlp > redaction > otlp; logs/2: otlp >> file, otlp/other | lost logs: the processor redaction does not mask on the new path from otlp to otlp/other
                    logs: otlp > redaction > otlp; logs/2: otlp >> file | logs: otlp > redaction > otlp; logs/2: otlp >> file/renamed | ''
                    """)
    void comparesOtherProcessorsAlongThePaths(String before, String after, String expected) {
        assertThat(texts(MaskingDiff.of(config("", before), config("", after))))
                .isEqualTo(expected);
    }

    @Test
    void stepOfAConfigurationStoredWithoutStepsIsAlteredIfEditedAndLostIfRemoved() {
        MaskingOutline before =
                new OutlineReader().read(rendered("{use: mask@1}").body(), MaskSteps.NONE);

        assertThat(texts(MaskingDiff.of(before, new OutlineReader().read(rendered("")))))
                .isEqualTo("lost logs: the processor transform/mask no longer masks");
        assertThat(
                        texts(
                                MaskingDiff.of(
                                        before,
                                        new OutlineReader()
                                                .read(
                                                        rendered(
                                                                "{use: mask@1, with: {find: [cards]}}")))))
                .isEqualTo("altered logs: the processor transform/mask has other settings");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    2 | '' | 1 | '' | ''
                    1 | '' | 2 | ,"keep":[],"deep":true | ''
                    2 | ,"keep":["a"] | 2 | ,"keep":["a","b"] | lost logs: m0 has a new value in keep
                    2 | ,"keep":["a"] | 2 | ,"keep":[] | altered logs: m0 has fewer values in keep
                    2 | ,"deep":true | 2 | ,"deep":false | lost logs: m0 may mask less with another deep
                    """)
    void comparesVersionsAndArgumentsOfLaterReleases(
            int oldVersion, String old, int newVersion, String next, String expected) {
        String with = "{\"find\":[\"secrets\"]%s}";
        MaskingDiff diff =
                MaskingDiff.of(
                        steps(List.of(mask(0, oldVersion, Json.read(with.formatted(old))))),
                        steps(List.of(mask(0, newVersion, Json.read(with.formatted(next))))));

        assertThat(texts(diff)).isEqualTo(expected);
    }

    @Test
    void stepsWithEqualArgumentsAreEqualWhateverTheirStatements() {
        RenderResult.Rendered now = rendered("{use: mask@2}");
        byte[] other =
                new String(now.body(), StandardCharsets.UTF_8)
                        .replace("error_mode: silent", "error_mode: ignore")
                        .getBytes(StandardCharsets.UTF_8);
        var reader = new OutlineReader();
        MaskingOutline upgraded = reader.read(other, MaskSteps.of(now.steps()));

        assertThat(upgraded).isNotEqualTo(reader.read(now));
        assertThat(MaskingDiff.of(reader.read(now), upgraded).changes()).isEmpty();
    }

    @Test
    void readerFindsWhatTheWholeTreeShows() {
        RenderResult.Rendered both =
                rendered(
                        "{use: mask@2}, {use: mask-field@1, with: {field: a}}, {use: mask@1, name: more}");
        MaskingOutline read = new OutlineReader().read(both);

        assertThat(read.processors()).hasSize(3);
        assertThat(read)
                .isEqualTo(MaskingOutline.of(tree(both.body()), MaskSteps.of(both.steps())));
    }

    @Test
    void lossesWithOneTextHaveOtherIds() {
        String patterns = "{use: mask@1, with: {patterns: [%s]}}";
        RenderResult.Rendered all = rendered(patterns.formatted("a, b"));
        MaskingDiff first = MaskingDiff.of(all, rendered(patterns.formatted("b")));
        MaskingDiff second = MaskingDiff.of(all, rendered(patterns.formatted("a")));

        assertThat(texts(first)).isEqualTo(texts(second));
        assertThat(first.lossIds()).isNotEmpty().doesNotContainAnyElementsOf(second.lossIds());
        assertThat(MaskingDiff.of(all, rendered(patterns.formatted(""))).lossIds())
                .isEqualTo(MaskingDiff.merged(List.of(first, second)).lossIds());
    }

    @Test
    void everyStepNamedMaskIsComparedByItsArguments() {
        assertThat(StepEntries.bundled().versions().keySet().stream().map(Step.Use::entry))
                .filteredOn(each -> each.contains("mask"))
                .isSubsetOf(MaskSteps.ENTRIES);
    }

    @Test
    void tooManyPathsCountAsAlteredMasking() {
        String many =
                IntStream.range(0, MaskedPath.MAX_PATHS)
                        .mapToObj("; traces/%d: otlp >> otlp"::formatted)
                        .collect(Collectors.joining());
        MaskingDiff diff =
                MaskingDiff.of(
                        config("", "logs: otlp > redaction > otlp" + many),
                        config("", "logs: otlp >> otlp" + many));

        assertThat(texts(diff))
                .isEqualTo(
                        "altered logs: the paths around the processor redaction are too many to compare");
    }

    /** The model keeps each kind and field that is found, by whichever step and version. */
    @Test
    void losesExactlyIfSomethingIsNoLongerFound() {
        Random random = Seeds.random();
        Set<Boolean> outcomes = new HashSet<>();
        for (int round = 0; round < 300; round++) {
            List<MaskSteps.Mask> before = randomMasks(random);
            List<MaskSteps.Mask> after = randomMasks(random);
            Set<String> old = found(before);
            Set<String> next = found(after);
            boolean loses = !next.containsAll(old);
            MaskingDiff diff = MaskingDiff.of(steps(before), steps(after));

            assertThat(diff.loses()).as("%s to %s", before, after).isEqualTo(loses);
            assertThat(diff.changes()).noneMatch(each -> each.kind() == Kind.ALTERED);
            if (!old.containsAll(next)) {
                assertThat(diff.gainsOrAlters()).as("%s to %s", before, after).isTrue();
            }
            List<MaskSteps.Mask> shuffled = new ArrayList<>(before);
            Collections.shuffle(shuffled, random);
            assertThat(MaskingDiff.of(steps(before), steps(shuffled)).changes()).isEmpty();
            outcomes.add(loses);
        }
        assertThat(outcomes).hasSize(2);
    }

    private static List<MaskSteps.Mask> randomMasks(Random random) {
        return IntStream.range(0, 3)
                .filter(_ -> random.nextInt(3) > 0)
                .mapToObj(index ->
                        mask(
                                index,
                                1 + random.nextInt(2),
                                new Value.Mapping(
                                        Map.of(
                                                "find", some(random, "secrets", "emails", "cards"),
                                                "fields", some(random, "user", "host")))))
                .toList();
    }

    private static Value some(Random random, String... values) {
        return Value.ofTexts(Stream.of(values).filter(_ -> random.nextBoolean()).toList());
    }

    private static Set<String> found(List<MaskSteps.Mask> masks) {
        return masks.stream()
                .flatMap(each -> each.arguments().values().stream())
                .flatMap(each -> each.textsOrEmpty().stream())
                .collect(Collectors.toSet());
    }

    private static MaskSteps.Mask mask(int index, int version, Value with) {
        return new MaskSteps.Mask(
                "m" + index, new Step.Use("mask", version), with.entriesOrEmpty());
    }

    /** The settings of each processor differ exactly if its step does. */
    private static MaskingOutline steps(List<MaskSteps.Mask> masks) {
        Map<String, MaskSteps.Mask> byId = new HashMap<>();
        StringBuilder processors = new StringBuilder();
        List<String> ids = new ArrayList<>();
        for (MaskSteps.Mask mask : masks) {
            String id = "transform/" + mask.name();
            ids.add(id);
            byId.put(id, mask);
            processors.append(
                    "  %s: [%d, %s]\n"
                            .formatted(
                                    id,
                                    mask.use().version(),
                                    Json.write(new Value.Mapping(mask.arguments()))));
        }
        return config(
                processors.toString(),
                "logs: otlp > %s > otlp".formatted(String.join(", ", ids)),
                new MaskSteps(byId));
    }

    private static RenderResult.Rendered rendered(String steps) {
        String team =
                """
                config:
                  exporters: {debug: {}}
                  service: {pipelines: {logs: {exporters: [debug]}}}
                steps: {logs: [%s]}
                """
                        .formatted(steps);
        return StepBlueprints.render(StepBlueprints.of("", team).snapshot(), Map.of());
    }

    private static MaskingOutline config(String processors, String pipelines) {
        return config(processors, pipelines, MaskSteps.NONE);
    }

    private static Value tree(byte[] text) {
        return YamlReader.read(text, YamlLimits.defaults()).getFirst().toValue();
    }

    private static MaskingOutline config(String processors, String pipelines, MaskSteps steps) {
        StringBuilder text =
                new StringBuilder(COMPONENTS + processors + "service:\n  pipelines:\n");
        for (String pipeline : pipelines.split("; ", -1)) {
            text.append(
                    "    %s: {receivers: [%s], processors: [%s], exporters: [%s]}\n"
                            .formatted((Object[]) pipeline.split("[:>]", -1)));
        }
        return MaskingOutline.of(tree(text.toString().getBytes(StandardCharsets.UTF_8)), steps);
    }

    private static String texts(MaskingDiff diff) {
        return diff.changes().stream()
                .map(each -> each.kind().text() + " " + each.text())
                .collect(Collectors.joining("; "));
    }
}
