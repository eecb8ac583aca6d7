package dev.myriarch.bench.verdicts;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The events of a case that have not happened yet. Confined to one thread. */
final class Timeline {
    private record Event(String anchor, int seconds, List<String> action) {}

    private final List<Event> waiting = new ArrayList<>();
    private final Map<String, Instant> anchors = new HashMap<>();

    /**
     * @param events such as {@code canary+5 respond logs 503}
     */
    Timeline(List<String> events) {
        for (String event : events) {
            List<String> words = List.of(event.split("[+ ]", -1));
            waiting.add(
                    new Event(
                            words.getFirst(),
                            Integer.parseInt(words.get(1)),
                            words.subList(2, words.size())));
        }
    }

    /** Only the first call for an anchor counts. */
    void reach(String anchor) {
        anchors.putIfAbsent(anchor, Instant.now());
    }

    boolean isOver() {
        return waiting.isEmpty();
    }

    List<List<String>> takeDue() {
        Instant now = Instant.now();
        List<Event> due =
                waiting.stream()
                        .filter(each ->
                                !anchors.getOrDefault(each.anchor, Instant.MAX)
                                        .isAfter(now.minusSeconds(each.seconds)))
                        .toList();
        waiting.removeAll(due);
        return due.stream().map(Event::action).toList();
    }
}
