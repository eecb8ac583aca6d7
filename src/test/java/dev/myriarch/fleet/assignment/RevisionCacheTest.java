package dev.myriarch.fleet.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The store is a fake that has every revision, and no pins. */
final class RevisionCacheTest {
    private final List<String> loaded = new ArrayList<>();
    private final AssignmentHistory history =
            new RevisionCache(store(), () -> Instant.EPOCH)
                    .before(RepositoryParser.parseStored("active", files("active")).orElseThrow());

    @Test
    void aFullCacheKeepsTheTwoRevisionsThatEveryFleetCompares() {
        for (int commit = 1; commit < 100; commit++) {
            for (int fleet = 0; fleet < 3; fleet++) {
                assertThat(history.revision("r" + (commit - 1))).isPresent();
                assertThat(history.revision("r" + commit)).isPresent();
            }
        }
        assertThat(loaded).hasSize(100).doesNotHaveDuplicates();

        assertThat(history.revision("r0")).isPresent();
        assertThat(loaded).hasSize(101);
    }

    @Test
    void revisionsShareTheObjectsOfUnchangedFiles() {
        Snapshot first = history.revision("r1").orElseThrow();
        Snapshot second = history.revision("r2").orElseThrow();

        assertThat(second.fleet("web")).containsSame(first.fleet("web").orElseThrow());
        assertThat(second.fleet("r2")).isPresent();
        assertThat(second.fleet("r1")).isEmpty();
    }

    private RevisionStore store() {
        return (RevisionStore)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {RevisionStore.class},
                        (_, method, arguments) ->
                                switch (method.getName()) {
                                    case "pins" -> Map.of();
                                    case "files" -> {
                                        loaded.add((String) arguments[0]);
                                        yield Optional.of(files(loaded.getLast()));
                                    }
                                    default ->
                                            throw new UnsupportedOperationException(
                                                    method.getName());
                                });
    }

    private static List<RepositoryFile> files(String revision) {
        return List.of(fleet("unchanged.yaml", "web"), fleet("changed.yaml", revision));
    }

    private static RepositoryFile fleet(String path, String name) {
        String text =
                """
                apiVersion: myriarch.dev/v1alpha1
                kind: Fleet
                metadata: {name: %1$s}
                spec: {selector: {matchAttributes: {role: %1$s}}, blueprint: base}
                """
                        .formatted(name);
        return new RepositoryFile(path, text.getBytes(StandardCharsets.UTF_8));
    }
}
