package dev.myriarch.bench.verdicts;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.testing.InitPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One change to roll out; {@code verdicts/README.md} describes the fields.
 *
 * @param fields those of the case, merged over the defaults of its file
 */
record Case(Group group, String name, Value fields, boolean usesInitPolicy) {
    static final Path DIRECTORY = Path.of("src/test/resources/verdicts");
    static final Duration REPORT_INTERVAL = Duration.ofSeconds(5);
    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(30);

    /** The cases of a group are counted together. */
    enum Group {
        BAD("production", "bad", "production-like: bad changes stopped"),
        GOOD("production", "good", "production-like: good changes completed"),
        CANNOT_START("simple", "cannot-start", "configurations that cannot start, stopped"),
        SIMPLE_BAD("simple", "lossy", "one steady pipeline: total losses stopped"),
        SIMPLE_GOOD("simple", "harmless", "one steady pipeline: good changes completed"),
        PUBLIC_BAD(
                "public",
                "public-bad",
                "public kinds: bad changes that counts or configurations reveal, stopped"),
        PUBLIC_CONTENTS(
                "public",
                "public-contents",
                "public kinds: bad changes that only contents reveal, stopped"),
        PUBLIC_GOOD("public", "public-good", "public kinds: good changes completed"),
        CONTENTS_BAD(
                "contents", "contents-bad", "counted contents: faults stopped at the first host"),
        CONTENTS_GOOD("contents", "contents-good", "counted contents: harmless changes completed"),
        EVERYDAY_EFFECT(
                "everyday",
                "everyday-effect",
                "everyday: harmless changes with an effect, completed unaided"),
        EVERYDAY_PLAIN(
                "everyday",
                "everyday-plain",
                "everyday: harmless changes without an effect, completed unaided"),
        EVERYDAY_BAD("everyday", "everyday-bad", "everyday: known bad changes that stay stopped"),
        EVERYDAY_FAR_HOST(
                "everyday",
                "everyday-far-host",
                "everyday: bad changes within their range, stopped or the harmed host named");

        final String title;
        private final String file;
        private final String key;

        Group(String file, String key, String title) {
            this.file = file;
            this.key = key;
            this.title = title;
        }

        boolean isEveryday() {
            return file.equals("everyday");
        }
    }

    /**
     * @param isInitEverywhere all groups run under the policy of {@code myrctl init}, not only the
     *     everyday ones
     */
    static List<Case> all(boolean isInitEverywhere) throws IOException {
        List<Case> cases = new ArrayList<>();
        for (Group group : Group.values()) {
            byte[] text = Files.readAllBytes(DIRECTORY.resolve(group.file + ".yaml"));
            Value file = YamlReader.read(text, YamlLimits.defaults()).getFirst().toValue();
            boolean usesInit = isInitEverywhere || group.isEveryday();
            Value defaults = usesInit ? withInitPolicy(file.at("defaults")) : file.at("defaults");
            file.at(group.key)
                    .entriesOrEmpty()
                    .forEach((name, own) ->
                            cases.add(
                                    new Case(
                                            group,
                                            group.key + "-" + name,
                                            merged(defaults, own),
                                            usesInit)));
        }
        return cases;
    }

    /** The bake time shrinks with the report interval. */
    private static Value withInitPolicy(Value defaults) {
        long intervals = InitPolicy.parsed().timing().healthWait().dividedBy(DEFAULT_INTERVAL);
        Value bakeTime = Value.of(intervals * REPORT_INTERVAL.toSeconds() + "s");
        Map<String, Value> entries = new LinkedHashMap<>(defaults.entriesOrEmpty());
        entries.put(
                "policy",
                merged(InitPolicy.spec(), new Value.Mapping(Map.of("healthWait", bakeTime))));
        return new Value.Mapping(entries);
    }

    /** The name seeds the traffic, so each run has other bursts. */
    Case repeated(int run) {
        return run == 1 ? this : new Case(group, name + "-r" + run, fields, usesInitPolicy);
    }

    /** With content counters. The sample is thicker because every wait is shorter. */
    Case withContents() {
        Value setting =
                Json.read("{\"fleet\": {\"selfTelemetry\": {\"contents\": {\"oneIn\": 2}}}}");
        return new Case(group, name, merged(setting, fields), usesInitPolicy);
    }

    /** Whether {@link CaseAuthor} declares its effect. */
    boolean isDeclaredByMyrctl() {
        return usesInitPolicy
                && (isGood() || group.isEveryday())
                && Stream.of("expect", "undeclared", "package").noneMatch(this::has);
    }

    static Value merged(Value base, Value over) {
        if (!(base instanceof Value.Mapping && over instanceof Value.Mapping)) {
            return over instanceof Value.Null ? base : over;
        }
        Map<String, Value> entries = new LinkedHashMap<>(base.entriesOrEmpty());
        over.entriesOrEmpty().forEach((key, each) -> entries.merge(key, each, Case::merged));
        return new Value.Mapping(entries);
    }

    static double number(Value value, double absent) {
        return switch (value) {
            case Value.Int whole -> whole.value().doubleValue();
            case Value.Decimal decimal -> decimal.value();
            default -> absent;
        };
    }

    static String text(Value value) {
        return value instanceof Value.Text(String text) ? text : "";
    }

    boolean isGood() {
        return switch (group) {
            case GOOD, SIMPLE_GOOD, PUBLIC_GOOD, CONTENTS_GOOD, EVERYDAY_EFFECT, EVERYDAY_PLAIN ->
                    true;
            case BAD,
                    CANNOT_START,
                    SIMPLE_BAD,
                    PUBLIC_BAD,
                    PUBLIC_CONTENTS,
                    CONTENTS_BAD,
                    EVERYDAY_BAD,
                    EVERYDAY_FAR_HOST ->
                    false;
        };
    }

    boolean isRecorded() {
        return (group == Group.GOOD || group == Group.BAD) && !has("needsHealth");
    }

    boolean has(String field) {
        return !(fields.at(field) instanceof Value.Null);
    }

    Duration seconds(String field) {
        return Duration.ofSeconds((long) number(fields.at(field), 0));
    }

    Duration bakeTime() {
        return Duration.parse("PT" + text(fields.at("policy").at("healthWait")));
    }

    /** The hosts that a bad change may reach. */
    int reach() {
        return (int) number(fields.at("reach"), 1);
    }

    /** What the verdict on a bad change must say. */
    String shows() {
        return text(fields.at("shows"));
    }

    Ledger.Limits limits() {
        return new Ledger.Limits(
                number(fields.at("maxDuplicates"), Ledger.Limits.NONE.maxDuplicates()),
                Optional.of(text(fields.at("damaged")))
                        .filter(each -> !each.isEmpty())
                        .map(each -> Pattern.compile(each, Pattern.DOTALL)),
                has("checksTime"));
    }

    List<Source> sources() {
        return fields.at("sources").entriesOrEmpty().entrySet().stream()
                .map(each -> Source.of(each.getKey(), each.getValue()))
                .toList();
    }
}
