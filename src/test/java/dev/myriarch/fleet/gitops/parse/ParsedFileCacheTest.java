package dev.myriarch.fleet.gitops.parse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.model.ParsedRepository;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A repository that is read again gives what one gives that is read for the first time. */
final class ParsedFileCacheTest {
    private final ParsedFileCache cache = new ParsedFileCache();

    private static RepositoryFile policy(String path, String name, String spec) {
        String text =
                """
                apiVersion: myriarch.dev/v1alpha1
                kind: RolloutPolicy
                metadata: {name: %s}
                spec: {%s}
                """
                        .formatted(name, spec);
        return new RepositoryFile(path, text.getBytes(StandardCharsets.UTF_8));
    }

    private ParsedRepository read(RepositoryFile... files) {
        ParsedRepository again =
                RepositoryParser.parse(List.of(files), TimeBudget.UNLIMITED, cache);
        assertThat(again).isEqualTo(RepositoryParser.parse(List.of(files), TimeBudget.UNLIMITED));
        return again;
    }

    @Test
    void onlyChangedFilesAreReadAgain() {
        RepositoryFile same = policy("a.yaml", "a", "maxConcurrent: 1");
        ParsedRepository first = read(same, policy("b.yaml", "b", "maxConcurrent: 1"));
        ParsedRepository second = read(same, policy("b.yaml", "b", "maxConcurrent: 2"));

        assertThat(second.objects().getFirst()).isSameAs(first.objects().getFirst());
        assertThat(second.objects().getLast()).isNotEqualTo(first.objects().getLast());
    }

    @Test
    void anObjectThatAnotherFileHasTooIsToldEachTime() {
        RepositoryFile last = policy("b.yaml", "same", "maxConcurrent: 1");
        assertThat(read(last).issues()).isEmpty();
        RepositoryFile first = policy("a.yaml", "same", "maxConcurrent: 2");

        assertThat(read(first, last).issues()).hasSize(1);
        assertThat(read(first, last).issues()).hasSize(1);
        assertThat(read(last).issues()).isEmpty();
    }

    /** There are more issues than are kept, so the last one is not among them. */
    @Test
    void aWrongFileWhoseIssueWasNotKeptIsReadAgain() {
        List<RepositoryFile> files = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            files.add(policy("a/%d.yaml".formatted(i), "p-" + i, "wrong: 1"));
        }
        RepositoryFile last = policy("b.yaml", "last", "wrong: 1");
        files.add(last);
        read(files.toArray(RepositoryFile[]::new));

        assertThat(read(last).issues()).hasSize(1);
    }
}
