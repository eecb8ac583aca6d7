package dev.myriarch.lib.base;

import java.util.List;
import java.util.function.ToLongFunction;

/**
 * A page of a list that grows at its head, the newest first.
 *
 * @param nextBefore number of the last item when others follow it, else 0
 */
public record Feed<T>(List<T> items, long nextBefore) {
    public Feed {
        items = List.copyOf(items);
    }

    /**
     * @param read one item more than the limit, where there are so many: it tells that others
     *     follow
     * @param number of an item; all are above 0
     */
    public static <T> Feed<T> of(List<T> read, int limit, ToLongFunction<T> number) {
        List<T> page = read.subList(0, Math.min(limit, read.size()));
        return new Feed<>(page, read.size() > limit ? number.applyAsLong(page.getLast()) : 0);
    }
}
