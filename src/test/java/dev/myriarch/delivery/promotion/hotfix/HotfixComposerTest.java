package dev.myriarch.delivery.promotion.hotfix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.expansion.ReferenceBlueprints;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.testing.TestRepository;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class HotfixComposerTest {
    private static final TestRepository BASE = repository("b");

    private final Map<String, List<RepositoryFile>> kept =
            new HashMap<>(Map.of("r0", BASE.files()));

    @Test
    void takesExactlyTheFilesOfThePickedRevisionsOrRefuses() {
        Set<Boolean> outcomes = new HashSet<>();
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            Map<String, String> git = new TreeMap<>();
            Map<String, String> expected = new TreeMap<>();
            List<Hotfix.Patch> picked = new ArrayList<>();
            boolean applies = true;
            for (int commit = 1; commit <= 6; commit++) {
                String path = random.nextInt(4) + ".yaml";
                boolean isSame = Objects.equals(git.get(path), expected.get(path));
                if (random.nextBoolean() || git.remove(path) == null) {
                    git.put(path, "# " + commit);
                }
                kept.put("r" + commit, with(git));
                if (random.nextBoolean()) {
                    picked.add(new Hotfix.Patch("r" + (commit - 1), "r" + commit));
                    applies &= isSame;
                    expected.compute(path, (_, _) -> git.get(path));
                }
            }
            HotfixSources sources = new HotfixSources(base(), picked, List.of());
            boolean isAccepted = composer().check(sources) instanceof PromotionOutcome.Accepted;

            assertThat(isAccepted).as("seed %d", seed).isEqualTo(applies && !picked.isEmpty());
            if (isAccepted) {
                assertThat(
                                new FileTree(composer().files(sources))
                                        .differences(new FileTree(with(expected))))
                        .as("seed %d", seed)
                        .isEmpty();
            }
            outcomes.add(isAccepted);
        }
        assertThat(outcomes).hasSize(2);
    }

    @Test
    void refusesAResultThatNeedsAWaitingFile() {
        kept.put("r1", BASE.blueprint("new", TestRepository.MINIMAL_CONFIG).files());
        kept.put("r2", repository("new").blueprint("new", TestRepository.MINIMAL_CONFIG).files());

        assertThat(composer().check(second(base())))
                .isInstanceOfSatisfying(
                        PromotionOutcome.Invalid.class,
                        invalid -> assertThat(invalid.error().object()).isEqualTo("Fleet/f"));
    }

    @Test
    void expandsTheReferencesOfTheResult() {
        String destination =
                "extends: b\ndestinations: [{use: loki, pipelines: [logs/new], with: {endpoint: 'https://a'}}]";
        kept.put("r1", BASE.files());
        kept.put("r2", BASE.object("Blueprint", "child", destination).files());

        assertThat(composer().check(second(base())))
                .isInstanceOfSatisfying(
                        PromotionOutcome.Invalid.class,
                        invalid ->
                                assertThat(invalid.error().code()).isEqualTo("invalid_reference"));
        kept.put("r2", BASE.object("Blueprint", "child", ReferenceBlueprints.SHOP).files());
        assertThat(composer().check(second(base()))).isInstanceOf(PromotionOutcome.Accepted.class);
    }

    @Test
    void keepsAVersionThatIsNewerThanThePromotedFiles() {
        kept.put("r1", BASE.files());
        kept.put("r2", with(Map.of("fix.yaml", "# fix")));
        PromotedRevision base =
                PromotedRevision.read(
                        Map.of(
                                "revision",
                                "r0",
                                "declaredAs",
                                "f",
                                "distribution",
                                "otelcol",
                                "collector",
                                "0.140.0"));

        PromotedRevision composed =
                ((PromotionOutcome.Accepted) composer().check(second(base))).revision();

        assertThat(composed.collector()).isEqualTo(base.collector());
        assertThat(ShortRevision.choice(composed.revision(), ""))
                .matches("[0-9a-f]{12} \\(r0 \\+ r2\\)");
    }

    private HotfixComposer composer() {
        return new HotfixComposer(
                revision -> Optional.ofNullable(kept.get(revision)),
                InstantSource.fixed(Instant.EPOCH));
    }

    private static HotfixSources second(PromotedRevision base) {
        return new HotfixSources(base, List.of(new Hotfix.Patch("r1", "r2")), List.of("f"));
    }

    private static PromotedRevision base() {
        return PromotedRevision.of("r0", BASE.snapshot().fleet("f").orElseThrow());
    }

    private static TestRepository repository(String blueprint) {
        return TestRepository.empty()
                .blueprint("b", TestRepository.MINIMAL_CONFIG)
                .object(
                        "Fleet",
                        "f",
                        "selector: {matchAttributes: {env: a}}\nblueprint: " + blueprint);
    }

    private static List<RepositoryFile> with(Map<String, String> files) {
        TestRepository repository = BASE;
        for (var file : files.entrySet()) {
            repository = repository.file(file.getKey(), file.getValue());
        }
        return repository.files();
    }
}
