package dev.myriarch.delivery.promotion.api;

import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.PromotionStep;
import dev.myriarch.delivery.promotion.Stage;
import dev.myriarch.delivery.promotion.Stages;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.FleetPromotionDto;
import dev.myriarch.platform.gen.PromotionStageDto;
import dev.myriarch.platform.gen.PromotionWaitDto;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Promotions as the API shows them. */
public final class PromotionBodies {
    private PromotionBodies() {}

    public static FleetPromotionDto promotion(
            Fleet fleet, Optional<Promotion> promotion, FleetScope scope) {
        return new FleetPromotionDto(
                fleet.name(),
                fleet.upstreams(),
                GoDuration.format(
                        fleet.updates().after().map(Fleet.After::soak).orElse(Duration.ZERO)),
                promotion.flatMap(Promotion::revision),
                promotion.map(Stages::waiting).orElse(List.of()).stream()
                        .map(each -> stage(each, scope))
                        .toList());
    }

    public static PromotionStageDto stage(Stage stage, FleetScope scope) {
        return PromotionStageDto.withRevision(stage.revision())
                .state(stage.state().text())
                .changesFleet(stage.changesFleet())
                .message(stage.message(scope))
                .waits(
                        stage.waits().stream()
                                .map(each ->
                                        new PromotionWaitDto(
                                                each.upstream(),
                                                each.reason().text(),
                                                each.revision(),
                                                stage.message(each, scope),
                                                each.until()))
                                .toList())
                .awaitedMask(stage.awaitedMask())
                .expectedAt(stage.expectedAt())
                .promotedAt(stage.promotedAt())
                .skippedBy(stage.skip().map(PromotionStep.Skip::by))
                .skipReason(stage.skip().map(PromotionStep.Skip::reason));
    }
}
