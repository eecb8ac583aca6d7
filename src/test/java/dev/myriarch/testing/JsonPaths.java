package dev.myriarch.testing;

import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.stream.Stream;

/** Reads nested values of OTLP JSON. */
public final class JsonPaths {
    private JsonPaths() {}

    /**
     * @param path keys with dots between them; a list stands for its elements
     */
    public static List<Value> all(List<Value> roots, String path) {
        Stream<Value> found = roots.stream();
        for (String key : path.split("\\.", -1)) {
            found =
                    found.map(each -> each.at(key))
                            .flatMap(each ->
                                    each instanceof Value.Mapping
                                            ? Stream.of(each)
                                            : each.elementsOrEmpty().stream());
        }
        return found.toList();
    }
}
