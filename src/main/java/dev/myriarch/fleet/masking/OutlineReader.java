package dev.myriarch.fleet.masking;

import dev.myriarch.fleet.blueprint.render.MaskSteps;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.masking.MaskingOutline.Settings;
import dev.myriarch.lib.base.BoundedCache;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the {@link MaskingOutline} of rendered configurations. Hosts often differ in one value, and
 * one mask has about 150 kB, so it parses each distinct large processor only once. Thread-safe.
 */
public final class OutlineReader {
    private static final String PROCESSORS = "processors:";

    /** In canonical YAML, a line with at most two spaces begins a section or a component. */
    private static final Pattern PART = Pattern.compile("\n(?=(?:  )?[^\\s:])");

    private static final int LARGE = 2_048;
    private static final int MAX_CACHED = 1_000;

    /** By the hash of a processor's text, its ID and settings. */
    private final BoundedCache<String, Map<String, Settings>> large = BoundedCache.lru(MAX_CACHED);

    private final BoundedCache<MaskingOutline, MaskingOutline> distinct =
            BoundedCache.lru(MAX_CACHED);

    public MaskingOutline read(RenderResult.Rendered rendered) {
        return read(rendered.body(), MaskSteps.of(rendered.steps()));
    }

    /**
     * Equal outlines share one instance.
     *
     * @param body canonical YAML
     */
    public MaskingOutline read(byte[] body, MaskSteps steps) {
        Map<String, Settings> known = new HashMap<>();
        StringBuilder rest = new StringBuilder();
        boolean isProcessors = false;
        for (String part : PART.split(new String(body, StandardCharsets.UTF_8), -1)) {
            if (!part.startsWith(" ")) {
                isProcessors = part.equals(PROCESSORS);
            }
            if (isProcessors && part.length() >= LARGE) {
                known.putAll(large.computeIfAbsent(Sha256.hex(part), _ -> processor(part)));
            } else {
                rest.append(part).append('\n');
            }
        }
        Value config = parse(rest.toString());
        MaskingOutline outline =
                MaskingOutline.of(
                        config,
                        steps,
                        id ->
                                Optional.ofNullable(known.get(id))
                                        .orElseGet(() ->
                                                Settings.of(id, config.at("processors").at(id))));
        return distinct.computeIfAbsent(outline, same -> same);
    }

    private static Map<String, Settings> processor(String text) {
        return parse(text + "\n").entriesOrEmpty().entrySet().stream()
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey,
                                each -> Settings.of(each.getKey(), each.getValue())));
    }

    private static Value parse(String yaml) {
        return YamlReader.read(yaml.getBytes(StandardCharsets.UTF_8), YamlLimits.defaults())
                .stream()
                .findFirst()
                .map(YamlNode::toValue)
                .orElse(Value.emptyMapping());
    }
}
