package dev.myriarch.fleet.gitops.model;

import dev.myriarch.fleet.dataflow.FlowSignal;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One entry of a {@code Change} object.
 *
 * @param change the object's name
 */
public record Declaration(String change, DeclaredEffect effect, String file, int line) {
    private record Key(String change, DeclaredEffect effect) {}

    /**
     * Those of {@code all} that {@code others} lacks, each once. An entry that has only moved is
     * the same.
     */
    public static List<Declaration> without(List<Declaration> all, List<Declaration> others) {
        Set<Key> known =
                others.stream()
                        .map(Declaration::key)
                        .collect(Collectors.toCollection(HashSet::new));
        return all.stream().filter(each -> known.add(each.key())).toList();
    }

    public Declaration withSignal(FlowSignal signal) {
        return new Declaration(
                change,
                new DeclaredEffect(
                        effect.component(),
                        Optional.of(signal),
                        effect.type(),
                        effect.bounds(),
                        effect.mayBeIdle()),
                file,
                line);
    }

    private Key key() {
        return new Key(change, effect);
    }

    public String location() {
        return file + ":" + line;
    }
}
