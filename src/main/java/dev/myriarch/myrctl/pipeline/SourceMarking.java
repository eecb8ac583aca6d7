package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.MaskNames;
import dev.myriarch.lib.base.names.SourceMark;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Where a configuration sets and reads the {@link SourceMark}. */
record SourceMarking(Value config) {
    static boolean appearsIn(Value value) {
        return Json.write(value).contains(SourceMark.ATTRIBUTE);
    }

    /** The mark that a pipeline sets, if it does nothing else. */
    Optional<String> setBy(String pipeline) {
        List<String> processors = Pipelines.forReplay(config).get(pipeline).processors();
        return processors.size() == 1
                ? action(processors.getFirst(), "upsert")
                        .map(each -> RecordPatterns.text(each.at("value")))
                : Optional.empty();
    }

    boolean isDeletedBy(String processor) {
        return action(processor, "delete").isPresent();
    }

    /**
     * Whether the processor is limited to a source. A mask that withholds attributes names the mark
     * only to keep it.
     */
    boolean isReadBy(String processor) {
        Value settings = config.at("processors").at(processor);
        return !IsolationRules.type(processor).equals("resource")
                && appearsIn(settings)
                && !Json.write(settings).contains(MaskNames.WITHHELD);
    }

    /** Those of a pipeline as they would be without marking. */
    List<String> receivers(String pipeline) {
        Pipelines topology = Pipelines.forReplay(config);
        return topology.get(pipeline).receivers().stream()
                .flatMap(id ->
                        topology.exportingTo(id)
                                .filter(each -> setBy(each.id()).isPresent())
                                .findFirst()
                                .map(each -> each.receivers().stream())
                                .orElseGet(() -> Stream.of(id)))
                .toList();
    }

    private Optional<Value> action(String processor, String name) {
        List<Value> actions =
                config.at("processors").at(processor).at("attributes").elementsOrEmpty();
        return actions.stream()
                .filter(_ ->
                        actions.size() == 1 && IsolationRules.type(processor).equals("resource"))
                .filter(each ->
                        each.at("key").equals(Value.of(SourceMark.ATTRIBUTE))
                                && each.at("action").equals(Value.of(name)))
                .findFirst();
    }
}
