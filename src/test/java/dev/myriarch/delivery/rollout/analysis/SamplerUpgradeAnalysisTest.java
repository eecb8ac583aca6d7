package dev.myriarch.delivery.rollout.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.expectation.ConfigChange;
import dev.myriarch.delivery.rollout.expectation.ExpectationRules;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.delivery.rollout.expectation.RenderedRevision;
import dev.myriarch.delivery.rollout.graph.GraphDiff;
import dev.myriarch.delivery.rollout.graph.Topology;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.myrctl.CommandRun;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The verdicts on what {@code myrctl add} and {@code myrctl fix} write for sample-traces at 10 %.
 */
final class SamplerUpgradeAnalysisTest {
    private static final String SAMPLER = "probabilistic_sampler/sample-traces";
    private static final String FLEET = "linux-hosts";
    private static final int SPANS = 10_000;

    private static Snapshot starter;
    private static Snapshot added;
    private static Snapshot released;
    private static Snapshot fixed;

    @BeforeAll
    static void addAndFix(@TempDir Path folder) throws IOException {
        run(folder, "init");
        starter = read(folder);
        run(folder, "add step sample-traces --blueprint=linux-host");
        added = read(folder);
        Path blueprint = folder.resolve("gitops/blueprints/linux-host.yaml");
        Files.writeString(blueprint, Files.readString(blueprint).replace("traces@2", "traces@1"));
        try (Stream<Path> changes = Files.list(folder.resolve("gitops/changes"))) {
            Files.delete(changes.findFirst().orElseThrow());
        }
        released = read(folder);
        run(folder, "fix");
        fixed = read(folder);
    }

    @ParameterizedTest
    @CsvSource({
        // No span was sampled before; then a tenth, at 10 %; then nearly all; then all.
        "1000, 1000, 1000",
        "900, 1900, 1900",
        "10, 9910, 9910",
        "0, 10000, 10000",
        // An SDK marks every span as sampled at 100 %.
        "0, 10000, 1000"
    })
    void repairPassesWhateverWasSampledBefore(int earlier, int first, int second) {
        for (DataFlowRules rules : List.of(DataFlowRules.DEFAULT, EffectLab.STRICT)) {
            assertThat(verdict(rules, released, fixed, flow(earlier), flow(first, second)))
                    .isEqualTo("passed");
        }
    }

    @Test
    void repairChangesNoPath() {
        assertThat(
                        GraphDiff.of(
                                        Topology.of(render(released).body()),
                                        Topology.of(render(fixed).body()))
                                .changes())
                .isEmpty();
    }

    @Test
    void repairPausesWithoutItsDeclaration() {
        var lab = new EffectLab();
        lab.fleet.rules = EffectLab.STRICT;

        assertThat(lab.canary(configs(released, fixed), flow(900), flow(1900, 1900)))
                .startsWith("output_rose:");
    }

    @ParameterizedTest
    @CsvSource({"500, 500", "1000, 20"})
    void declarationExcusesNoLoss(int first, int second) {
        assertThat(verdict(EffectLab.STRICT, released, fixed, flow(1000), flow(first, second)))
                .contains("output_fell:");
    }

    @ParameterizedTest
    @CsvSource({
        "1000, 1000, passed",
        "10000, 10000, passed",
        "10000, 1000, passed",
        "300, 300, output_fell"
    })
    void newStepPassesOnAnAgentAndOnItsGateway(int first, int second, String verdict) {
        assertThat(verdict(EffectLab.STRICT, starter, added, flow(), flow(first, second)))
                .startsWith(verdict);
    }

    private static String verdict(
            DataFlowRules rules,
            Snapshot from,
            Snapshot to,
            FlowFigures before,
            FlowFigures after) {
        var lab = new EffectLab();
        lab.fleet.rules = rules;
        lab.fleet.expectations = expectations(from, to);
        lab.canary(configs(from, to), before, after);
        return lab.laterWave(configs(from, to), before, after);
    }

    private static Expectations expectations(Snapshot from, Snapshot to) {
        var old = RenderedRevision.of(render(from), from.declarations(FLEET), true);
        var next = RenderedRevision.of(render(to), to.declarations(FLEET), false);
        return ExpectationRules.of(
                ConfigChange.between(old, next),
                next.declarations(),
                List.of(() -> old),
                List.of(),
                false);
    }

    /** The spans a second that each sampler passes on. */
    private static FlowFigures flow(int... passed) {
        Map<ComponentSignal, ComponentFigures> figures = new HashMap<>();
        put(figures, FlowComponentKind.RECEIVER, "otlp", SPANS, 0);
        int input = SPANS;
        for (int index = 0; index < passed.length; index++) {
            String id = index == 0 ? SAMPLER : SAMPLER + ".presampled";
            put(figures, FlowComponentKind.PROCESSOR, id, input, passed[index]);
            input = passed[index];
        }
        put(figures, FlowComponentKind.EXPORTER, "otlp_grpc", 0, input);
        return new FlowFigures(figures, 100 << 20, 0);
    }

    private static void put(
            Map<ComponentSignal, ComponentFigures> figures,
            FlowComponentKind kind,
            String id,
            int accepted,
            int sent) {
        figures.put(
                new ComponentSignal(new ComponentRef(kind, id), FlowSignal.TRACES),
                new ComponentFigures(accepted, 0, sent, 0, 0, 0));
    }

    private static Configs configs(Snapshot from, Snapshot to) {
        return new Configs(
                new String(render(from).body(), StandardCharsets.UTF_8),
                new String(render(to).body(), StandardCharsets.UTF_8));
    }

    private static RenderResult.Rendered render(Snapshot snapshot) {
        return (RenderResult.Rendered)
                snapshot.render(
                        snapshot.fleet(FLEET).orElseThrow(),
                        snapshot.hypothetical(
                                Map.of("os.type", "linux", "host.name", "a"),
                                Map.of(),
                                Optional.empty()));
    }

    private static Snapshot read(Path folder) throws IOException {
        Path root = folder.resolve("gitops");
        List<RepositoryFile> files = new ArrayList<>();
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.toList()) {
                String name = root.relativize(path).toString();
                if (name.endsWith(".yaml") && !name.startsWith("samples")) {
                    files.add(new RepositoryFile(name, Files.readAllBytes(path)));
                }
            }
        }
        return RepositoryParser.parse(files, TimeBudget.UNLIMITED).snapshot("test");
    }

    private static void run(Path folder, String words) {
        CommandRun run = CommandRun.in(folder, words.split(" "));
        assertThat(run.exitCode()).as(run.err()).isZero();
    }
}
