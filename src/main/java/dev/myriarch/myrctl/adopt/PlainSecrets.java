package dev.myriarch.myrctl.adopt;

import dev.myriarch.fleet.blueprint.collector.SettingSecrets;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.SecretRedactor;
import java.util.ArrayList;
import java.util.List;

/** Finds secrets that stand in a configuration as they are: they do not belong into Git. */
public final class PlainSecrets {
    private PlainSecrets() {}

    /** Their paths: what the server would not show of such a configuration. */
    public static List<String> in(Value configuration) {
        SecretRedactor redactor = new SecretRedactor(new byte[32], SettingSecrets.bundled());
        List<String> paths = new ArrayList<>();
        collect(configuration, redactor.redactTree(configuration), "", paths);
        return paths.stream().distinct().toList();
    }

    private static void collect(Value value, Value shown, String path, List<String> paths) {
        if (value instanceof Value.Mapping(var entries)
                && shown instanceof Value.Mapping(var others)) {
            entries.forEach((key, each) ->
                    collect(
                            each,
                            others.getOrDefault(key, each),
                            path.isEmpty() ? key : path + "::" + key,
                            paths));
        } else if (value instanceof Value.Sequence(var elements)
                && shown instanceof Value.Sequence(var others)
                && elements.size() == others.size()) {
            for (int at = 0; at < elements.size(); at++) {
                collect(elements.get(at), others.get(at), path, paths);
            }
        } else if (!value.equals(shown)) {
            paths.add(path);
        }
    }
}
