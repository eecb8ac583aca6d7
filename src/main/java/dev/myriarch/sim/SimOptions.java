package dev.myriarch.sim;

import dev.myriarch.sim.connection.Target;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * @param updaters whether hosts have the updaters that their groups say
 * @param fakeDownloads whether updaters only say that they downloaded an archive
 * @param state file in which hosts keep what they remember between two runs; empty: they forget
 * @param hopeless gets the reason when the server lets nobody in and waiting does not help
 */
public record SimOptions(
        Target target,
        Population population,
        boolean updaters,
        boolean fakeDownloads,
        Optional<Path> state,
        Consumer<String> hopeless) {
    /** As a fleet that shall only be there. */
    public static SimOptions of(Target target, Population population) {
        return new SimOptions(target, population, true, false, Optional.empty(), _ -> {});
    }

    public SimOptions withState(Optional<Path> other) {
        return new SimOptions(target, population, updaters, fakeDownloads, other, hopeless);
    }
}
