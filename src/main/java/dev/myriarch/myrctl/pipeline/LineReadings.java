package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.otlp.OtlpRecords;
import dev.myriarch.myrctl.collector.CollectorProgram;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs lines through their receiver alone, and caches the records. So two revisions with the same
 * receiver get the same numbered records, and an edit of a processor reads no file. Thread-safe.
 */
final class LineReadings {
    private static final int MAX_CACHED = 16;

    /** Of one sample and receiver; each runs as a receiver of its own. */
    private static final int MAX_RECOVERED_FILES = 50;

    /** The numberings below it are the indexes of a test's inputs. */
    private static final int FIRST_NUMBERING = 1_000_000;

    private static final String EXPORTER = "records";

    private final PipelineRunner runner;
    private final Map<Key, Reading> cache = new ConcurrentHashMap<>();
    private final AtomicInteger numberings = new AtomicInteger(FIRST_NUMBERING);

    private record Key(CollectorProgram collector, Value config, PipelineCase test) {}

    /** What a receiver emitted. */
    record Reading(int numbering, List<Value> requests, PipelineRunner.Capture run) {}

    LineReadings(PipelineRunner runner) {
        this.runner = runner;
    }

    /**
     * @param files of one receiver; at least one
     */
    Reading read(
            CollectorProgram collector,
            Value config,
            PipelineCase.Setup setup,
            List<Input.Lines> files) {
        var forLines =
                new PipelineCase.Setup(
                        "",
                        Map.of(),
                        setup.references(),
                        Set.of(),
                        setup.delay(),
                        setup.timeZone());
        var test = new PipelineCase(forLines, List.copyOf(files), List.of(), List.of(), List.of());
        Key key = new Key(collector, receiverAlone(config, files.getFirst().receiver()), test);
        if (cache.size() >= MAX_CACHED && !cache.containsKey(key)) {
            cache.values().removeIf(each -> each.numbering() < numberings.get() - MAX_CACHED / 2);
        }
        return cache.computeIfAbsent(
                key,
                _ -> {
                    PipelineRunner.Capture run =
                            runner.capture(
                                    collector, key.config(), test, Replayer.MAX_CAPTURED_MIB);
                    return new Reading(
                            numberings.getAndIncrement(),
                            run.of(EXPORTER).stream().map(PipelineRunner::parse).toList(),
                            run);
                });
    }

    /**
     * If no pipeline has the receiver, the whole configuration, for an error that names the others.
     */
    private static Value receiverAlone(Value config, String receiver) {
        if (!Pipelines.forReplay(config).used("receivers").contains(receiver)) {
            return config;
        }
        Value pipeline = IsolatedConfig.pipeline(List.of(receiver), List.of(), List.of(EXPORTER));
        Value pipelines = new Value.Mapping(Map.of("logs", pipeline));
        return new Value.Mapping(
                Map.of(
                        "receivers",
                                new Value.Mapping(
                                        Map.of(receiver, config.at("receivers").at(receiver))),
                        "service", new Value.Mapping(Map.of("pipelines", pipelines))));
    }

    /**
     * The files that tapped records came from; none unless the receiver makes the same bodies and
     * attributes of them again, which shows that the lines are raw.
     */
    List<Input.Lines> recover(
            CollectorProgram collector,
            Value config,
            PipelineCase.Setup setup,
            String receiver,
            List<Value> requests) {
        Map<String, StringBuilder> texts = new TreeMap<>();
        for (Value record : records(requests).toList()) {
            Value attributes = record.at("attributes");
            Value original = attributes.at("log.record.original");
            if (!((original instanceof Value.Text ? original : record.at("body"))
                    instanceof Value.Text(String line))) {
                return List.of();
            }
            texts.computeIfAbsent(
                            path(attributes, config.at("receivers").at(receiver)),
                            _ -> new StringBuilder())
                    .append(line)
                    .append('\n');
        }
        if (texts.isEmpty() || texts.size() > MAX_RECOVERED_FILES) {
            return List.of();
        }
        List<Input.Lines> files = new ArrayList<>();
        texts.forEach((path, text) ->
                files.add(new Input.Lines(receiver, text.toString(), Optional.of(path))));
        return contents(read(collector, config, setup, files).requests()).equals(contents(requests))
                ? files
                : List.of();
    }

    /** A record with only the file's name gets the directory of the first glob. */
    private static String path(Value attributes, Value receiver) {
        if (attributes.at("log.file.path") instanceof Value.Text(String path)) {
            return path;
        }
        String glob = receiver.at("include").textsOrEmpty().stream().findFirst().orElse("");
        return glob.replaceFirst("[^/\\\\]*$", "").replaceAll("\\*+", "test")
                + RecordPatterns.text(attributes.at("log.file.name"));
    }

    private static Stream<Value> records(List<Value> requests) {
        return requests.stream().flatMap(each -> OtlpRecords.of(each, _ -> false).stream());
    }

    private static Map<List<Value>, Long> contents(List<Value> requests) {
        return records(requests)
                .collect(
                        Collectors.groupingBy(
                                each -> List.of(each.at("body"), each.at("attributes")),
                                Collectors.counting()));
    }
}
