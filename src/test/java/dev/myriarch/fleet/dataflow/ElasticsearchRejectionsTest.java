package dev.myriarch.fleet.dataflow;

import static dev.myriarch.fleet.dataflow.ElasticsearchRejections.COUNTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.myriarch.testing.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class ElasticsearchRejectionsTest {
    private static final ComponentSignal MAIN = exporter("elasticsearch");
    private static final ComponentSignal SECOND = exporter("elasticsearch/second");
    private static final ComponentSignal OTHER = exporter("otlp_http/elasticsearch");

    private static ComponentSignal exporter(String id) {
        return new ComponentSignal(
                new ComponentRef(FlowComponentKind.EXPORTER, id), FlowSignal.LOGS);
    }

    private static ComponentFigures figures(int sent, int failed) {
        return new ComponentFigures(0, 0, sent, failed, 0, 0);
    }

    @Test
    void movesTheCountedDocumentsAndInventsNoItem() {
        Random random = Seeds.random();
        for (int run = 0; run < 500; run++) {
            int main = random.nextInt(10);
            int second = random.nextInt(10);
            int rejected = random.nextInt(25);
            boolean isLogged = random.nextBoolean();
            FlowFigures counts =
                    new FlowFigures(
                            Map.of(
                                    MAIN,
                                    figures(main, 0),
                                    SECOND,
                                    figures(second, 0),
                                    OTHER,
                                    figures(5, 0),
                                    COUNTER,
                                    figures(0, rejected)),
                            0,
                            0);

            FlowFigures result =
                    ElasticsearchRejections.apply(
                            counts, isLogged ? List.of(new RejectedItems(MAIN, 0, 0)) : List.of());

            assertThat(result.components()).containsOnlyKeys(MAIN, SECOND, OTHER);
            assertThat(result.of(OTHER)).isEqualTo(counts.of(OTHER));
            assertThat(result.of(MAIN).failed() + result.of(SECOND).failed())
                    .isCloseTo(
                            Math.min(rejected, isLogged && main > 0 ? main : main + second),
                            within(1e-9));
            result.components()
                    .forEach((key, each) ->
                            assertThat(each.sent() + each.failed())
                                    .isCloseTo(counts.of(key).sent(), within(1e-9)));
        }
    }

    @Test
    void earlierRejectionsDoNotCountAfterAReportThatAnOlderReplicaStored() {
        FlowFigures stored = new FlowFigures(Map.of(MAIN, figures(900, 0)), 0, 0);
        FlowFigures next =
                new FlowFigures(Map.of(MAIN, figures(1000, 0), COUNTER, figures(0, 500)), 0, 0);

        assertThat(ElasticsearchRejections.growth(stored, next).components())
                .isEqualTo(Map.of(MAIN, figures(100, 0)));
        assertThat(ElasticsearchRejections.growth(FlowFigures.NONE, next)).isEqualTo(next);
    }
}
