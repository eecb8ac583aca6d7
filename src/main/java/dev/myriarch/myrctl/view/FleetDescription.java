package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** {@code myrctl describe fleet}. */
public final class FleetDescription {
    private FleetDescription() {}

    /** An older server sends no label. */
    private static String pinnedCommit(DescriptionBuilder out) {
        String label = out.text("status.pin.label");
        return label.isEmpty() ? ShortId.ofHash(out.text("status.pin.revision")) : label;
    }

    /**
     * @param promotion the fleet's {@code FleetPromotion}
     */
    public static String of(Value detail, Value promotion) {
        DescriptionBuilder out = new DescriptionBuilder(detail);
        out.field("Name", out.text("fleet.name"));
        out.field("Description", out.text("fleet.description"));
        out.source("fleet.source");
        HistoryDescription.addStatus(out, detail.at("status").at("revisionStatus"));
        out.field(
                "Pinned",
                DescriptionBuilder.around("to %s", pinnedCommit(out)),
                out.phrase("by %s", "status.pin.pinnedByName"),
                Durations.ago(out.text("status.pin.pinnedAt")),
                out.text("status.pin.reason"));
        out.field(
                "Held back",
                out.phrase("a later commit still has the undone %s", "status.pin.remaining"));
        out.field("Selector", out.text("fleet.conditions"));
        out.field("Priority", out.text("fleet.priority"));
        out.field("Blueprints", out.text("blueprintChain"));
        out.field(
                "Agents",
                out.phrase("%s total", "status.agents.total"),
                out.phrase("%s online", "status.agents.online"));
        out.field("Health", counts(out.list("status.agents.healthStates"), "value", Terms::words));
        out.field("Sync", counts(out.list("status.agents.syncStates"), "value", Terms::sync));
        out.field(
                "Versions",
                counts(
                        out.list("status.versions"),
                        "version",
                        version -> "on " + (version.isEmpty() ? "an unknown version" : version)));
        out.field("Target version", out.text("status.versionTarget.version"));
        out.field("Upgrade method", out.text("fleet.update.executor"));
        out.field(
                "Rollout policy",
                out.text("configPolicy.name"),
                out.phrase("bake time %s", "configPolicy.healthWait"));
        List<String> after = promotion.at("after").textsOrEmpty();
        if (!after.isEmpty()) {
            out.field(
                    "After",
                    String.join(", ", after),
                    "soak " + StageText.duration(ResponseFields.text(promotion, "soak")));
        }
        // Only for a server of an earlier release, which sends no revision status.
        if (out.text("status.revisionStatus.text").isEmpty()) {
            out.field("Promoted", ShortId.ofHash(ResponseFields.text(promotion, "revision")));
            out.lines(
                    "Waiting for promotion",
                    ResponseFields.list(promotion, "waiting").stream()
                            .map(StageText::waiting)
                            .toList());
        }
        out.entries("Labels", "fleet.labels");
        out.table(
                "Waves",
                out.list("configPolicy.waves"),
                Column.of("NAME", "name"),
                new Column("SIZE", FleetDescription::size),
                Column.of(
                        "APPROVAL",
                        "requireApproval",
                        required -> required.equals("true") ? "required" : ""));
        out.rollouts("Active rollouts", "status.activeRollouts");
        out.issues("issues");
        return out.toString();
    }

    private static String size(Value wave) {
        long count = ResponseFields.number(wave, "count");
        return count > 0
                ? Plural.of(count, "agent")
                : DescriptionBuilder.around("%s %", ResponseFields.text(wave, "percent"));
    }

    private static String counts(List<Value> counts, String key, UnaryOperator<String> term) {
        return counts.stream()
                .filter(each -> ResponseFields.number(each, "count") > 0)
                .map(each ->
                        ResponseFields.number(each, "count")
                                + " "
                                + term.apply(ResponseFields.text(each, key)))
                .collect(Collectors.joining(", "));
    }
}
