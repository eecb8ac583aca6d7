package dev.myriarch.fleet.gitops.model;

import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.dataflow.FlowSignal;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** An object of the kind {@code Change}: what the change that adds it does in these fleets. */
public record ChangeObject(
        ObjectMeta meta, List<String> fleets, List<DeclaredEffect> effects, List<Drop> drops)
        implements RepositoryObject {
    public static final int MAX_FLEETS = 1000;
    public static final int MAX_EFFECTS = 100;
    public static final int MAX_DROPS = 200;

    /**
     * What the change drops from the author's samples. It is for the reviewer: agents do not count
     * items by service.
     *
     * @param source empty for all sources of the service
     * @param service empty for all services of the source
     * @param of the sampled items that passed before the change
     */
    public record Drop(
            Optional<FlowSignal> signal,
            Optional<String> source,
            Optional<String> service,
            long dropped,
            long of) {
        public boolean losesEverything() {
            return dropped == of;
        }
    }

    public ChangeObject {
        fleets = List.copyOf(fleets);
        effects = List.copyOf(effects);
        drops = List.copyOf(drops);
    }

    /** Where the effect with this index is written. */
    public Origin origin(int index) {
        return meta.at(
                "spec.expect[%d].%s"
                        .formatted(index, effects.get(index).component().kind().text()));
    }

    public List<Declaration> declarations() {
        return IntStream.range(0, effects.size())
                .mapToObj(index ->
                        new Declaration(
                                name(),
                                effects.get(index),
                                meta.origin().file(),
                                origin(index).line()))
                .toList();
    }
}
