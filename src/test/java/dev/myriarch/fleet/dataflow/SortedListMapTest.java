package dev.myriarch.fleet.dataflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SortedListMapTest {
    @Test
    void behavesLikeATreeMapForEqualUnsortedAndRepeatedKeys() {
        Random random = Seeds.random();
        for (int run = 0; run < 200; run++) {
            SortedListMap<Integer, String> map = SortedListMap.copyOf(Map.<Integer, String>of());
            List<Map<Integer, String>> all = new ArrayList<>();
            Map<Integer, String> union = new TreeMap<>();
            for (int step = random.nextInt(5); step > 0; step--) {
                List<Integer> keys =
                        step % 2 == 0
                                ? map.keys()
                                : random.ints(random.nextInt(5), 0, 6).boxed().toList();
                List<String> values = random.ints(keys.size()).mapToObj(Integer::toString).toList();
                Map<Integer, String> expected = new TreeMap<>();
                for (int i = 0; i < keys.size(); i++) {
                    expected.put(keys.get(i), values.get(i));
                }
                map = map.replacedBy(keys, values);
                assertSame(map, expected);
                assertThat(map.limit(2).keys())
                        .isEqualTo(expected.keySet().stream().limit(2).toList());
                all.add(map);
                expected.forEach((key, value) -> union.merge(key, value, String::concat));
                expected.replaceAll((key, value) -> key + value);
                assertSame(map.mapValues((key, value) -> key + value), expected);
            }
            assertSame(SortedListMap.copyOf(SortedListMap.union(all, String::concat)), union);
        }
    }

    private static void assertSame(Map<Integer, String> map, Map<Integer, String> expected) {
        assertThat(List.copyOf(map.entrySet())).isEqualTo(List.copyOf(expected.entrySet()));
        assertThat(map).isEqualTo(expected).hasSameHashCodeAs(expected);
        for (int key = -1; key < 7; key++) {
            assertThat(map.get(key)).isEqualTo(expected.get(key));
            assertThat(map.containsKey(key)).isEqualTo(expected.containsKey(key));
        }
    }
}
