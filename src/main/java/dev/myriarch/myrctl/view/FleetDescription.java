package dev.myriarch.myrctl.view;

import static dev.myriarch.myrctl.view.DescriptionBuilder.around;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.platform.gen.view.FacetCountView;
import dev.myriarch.platform.gen.view.FleetDetailView;
import dev.myriarch.platform.gen.view.FleetPromotionView;
import dev.myriarch.platform.gen.view.RolloutWaveView;
import dev.myriarch.platform.gen.view.VersionCountView;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** {@code myrctl describe fleet}. */
public final class FleetDescription {
    private FleetDescription() {}

    public static String of(FleetDetailView detail, FleetPromotionView promotion) {
        DescriptionBuilder out = new DescriptionBuilder();
        out.field("Name", detail.fleet().name());
        out.field("Description", detail.fleet().description());
        out.source(detail.fleet().source());
        HistoryDescription.addStatus(out, detail.status().revisionStatus());
        out.field(
                "Pinned",
                around("to %s", detail.status().pin().label()),
                around("by %s", detail.status().pin().pinnedByName()),
                Durations.ago(detail.status().pin().pinnedAt()),
                detail.status().pin().reason());
        out.field(
                "Held back",
                around(
                        "a later commit still has the undone %s",
                        String.join(", ", detail.status().pin().remaining())));
        out.field("Selector", String.join(", ", detail.fleet().conditions()));
        out.field("Priority", detail.fleet().priorityText());
        out.field("Blueprints", String.join(", ", detail.blueprintChain()));
        out.field(
                "Agents",
                around("%s total", detail.status().agents().totalText()),
                around("%s online", detail.status().agents().onlineText()));
        out.field(
                "Health",
                counts(
                        detail.status().agents().healthStates(),
                        FacetCountView::count,
                        each -> Terms.words(each.value())));
        out.field(
                "Sync",
                counts(
                        detail.status().agents().syncStates(),
                        FacetCountView::count,
                        each -> Terms.sync(each.value())));
        out.field(
                "Versions",
                counts(
                        detail.status().versions(),
                        VersionCountView::count,
                        each ->
                                "on "
                                        + (each.version().isEmpty()
                                                ? "an unknown version"
                                                : each.version())));
        out.field("Target version", detail.status().versionTarget().version());
        out.field("Upgrade method", detail.fleet().update().executor());
        out.field(
                "Rollout policy",
                detail.configPolicy().name(),
                around("bake time %s", detail.configPolicy().healthWait()));
        List<String> after = promotion.after();
        if (!after.isEmpty()) {
            out.field(
                    "After",
                    String.join(", ", after),
                    "soak " + StageText.duration(promotion.soak()));
        }
        out.entries("Labels", List.of(detail.fleet().labels()));
        // The contract leaves a policy's waves open; those of a rollout repeat their fields.
        out.table(
                "Waves",
                detail.configPolicy().waves().stream().map(RolloutWaveView::new).toList(),
                Column.of("NAME", row -> row.name()),
                Column.of("SIZE", FleetDescription::size),
                Column.of("APPROVAL", row -> row.requireApproval() ? "required" : ""));
        out.rollouts("Active rollouts", detail.status().activeRollouts());
        out.issues(detail.issues());
        return out.toString();
    }

    private static String size(RolloutWaveView wave) {
        long count = wave.count();
        return count > 0 ? Plural.of(count, "agent") : around("%s %", wave.percentText());
    }

    private static <T> String counts(
            List<T> counts, ToLongFunction<T> count, Function<T, String> term) {
        return counts.stream()
                .filter(each -> count.applyAsLong(each) > 0)
                .map(each -> count.applyAsLong(each) + " " + term.apply(each))
                .collect(Collectors.joining(", "));
    }
}
