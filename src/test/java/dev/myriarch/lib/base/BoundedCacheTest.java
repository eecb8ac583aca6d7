package dev.myriarch.lib.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BoundedCacheTest {
    private static final long SEED = 7;

    @Test
    void lruEvictsTheLeastRecentlyUsedEntry() {
        compareWithModel(true);
    }

    @Test
    void newKeyClearsAFullCache() {
        compareWithModel(false);
    }

    private static void compareWithModel(boolean isLru) {
        Random random = new Random(SEED);
        for (int round = 0; round < 300; round++) {
            int limit = random.nextInt(1, 8);
            BoundedCache<Integer, Integer> cache =
                    isLru ? BoundedCache.lru(limit) : BoundedCache.clearedWhenFull(limit);
            Map<Integer, Integer> model = new HashMap<>();
            List<Integer> byLastUse = new ArrayList<>();
            for (int step = 0; step < 60; step++) {
                Integer key = random.nextInt(10);
                int value = random.nextInt();
                switch (random.nextInt(4)) {
                    case 0 ->
                            assertThat(cache.get(key))
                                    .as("seed %d", SEED)
                                    .isEqualTo(model.get(key));
                    case 1 -> assertThat(cache.remove(key)).isEqualTo(model.remove(key) != null);
                    case 2 ->
                            assertThat(cache.computeIfAbsent(key, _ -> value))
                                    .isEqualTo(model.computeIfAbsent(key, _ -> value));
                    default -> {
                        cache.put(key, value);
                        model.put(key, value);
                    }
                }
                byLastUse.removeIf(key::equals);
                byLastUse.add(key);
                byLastUse.retainAll(model.keySet());
                if (model.size() > limit) {
                    model.keySet().retainAll(byLastUse.subList(isLru ? 1 : limit, limit + 1));
                }
            }
            cache.replaceAll(value -> value / 2);
            model.replaceAll((_, value) -> value / 2);
            assertThat(cache.drain()).as("seed %d", SEED).isEqualTo(model);
            assertThat(cache.drain()).isEmpty();
        }
    }

    @Test
    void computationBlocksNoOtherThreadAndTheFirstResultWins() {
        for (BoundedCache<Integer, Integer> cache : bothKinds(4)) {
            int result =
                    cache.computeIfAbsent(
                            1,
                            key ->
                                    CompletableFuture.supplyAsync(() ->
                                                    cache.computeIfAbsent(key, _ -> 10))
                                                    .orTimeout(1, TimeUnit.MINUTES)
                                                    .join()
                                            + 1);
            assertThat(result).isEqualTo(10);
        }
    }

    @Test
    void concurrentWritersKeepValuesAndLimit() {
        int writers = 4;
        for (BoundedCache<Integer, Integer> cache : bothKinds(50)) {
            IntStream.range(0, writers)
                    .mapToObj(writer ->
                            CompletableFuture.runAsync(
                                    () ->
                                            new Random(SEED + writer)
                                                    .ints(5_000, 0, 500)
                                                    .forEach(key ->
                                                            assertThat(
                                                                            cache.computeIfAbsent(
                                                                                    key,
                                                                                    each -> -each))
                                                                    .isEqualTo(-key)),
                                    task -> Thread.ofPlatform().start(task)))
                    .toList()
                    .forEach(CompletableFuture::join);
            assertThat(cache.drain()).hasSizeLessThanOrEqualTo(50 + writers);
        }
    }

    private static List<BoundedCache<Integer, Integer>> bothKinds(int limit) {
        return List.of(BoundedCache.lru(limit), BoundedCache.clearedWhenFull(limit));
    }
}
