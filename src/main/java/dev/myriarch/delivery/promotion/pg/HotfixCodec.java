package dev.myriarch.delivery.promotion.pg;

import dev.myriarch.delivery.promotion.hotfix.Hotfix;
import dev.myriarch.delivery.promotion.hotfix.Hotfixes;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonObject;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * The column {@code fleet_promotions.hotfixes}. {@code CommitAuthorsPg} reads {@code wanted} too.
 */
final class HotfixCodec {
    private HotfixCodec() {}

    static String write(Hotfixes hotfixes) {
        Map<String, Value> entries = new TreeMap<>();
        if (!hotfixes.equals(Hotfixes.NONE)) {
            entries.put(
                    "wanted",
                    new Value.Sequence(
                            hotfixes.wanted().stream().map(HotfixCodec::value).toList()));
            entries.put(
                    "reverted",
                    new Value.Sequence(
                            hotfixes.reverted().stream().map(HotfixCodec::value).toList()));
            hotfixes.composed().ifPresent(each -> entries.put("composed", each.toValue()));
        }
        return Json.write(new Value.Mapping(entries));
    }

    static Hotfixes read(String json) {
        JsonObject stored = JsonObject.readStored(json, "the hotfixes of a fleet");
        if (!stored.has("wanted")) {
            return Hotfixes.NONE;
        }
        return new Hotfixes(
                stored.objects("wanted").stream().map(HotfixCodec::hotfix).toList(),
                stored.objects("reverted").stream().map(HotfixCodec::hotfix).toList(),
                stored.optionalObject("composed")
                        .map(_ -> PromotedRevision.read(stored.textMap("composed"))));
    }

    private static Value value(Hotfix fix) {
        return new Value.Mapping(
                Map.of(
                        "step",
                        Value.of(fix.step()),
                        "parent",
                        Value.of(fix.patch().parent()),
                        "revision",
                        Value.of(fix.revision()),
                        "by",
                        Value.of(fix.by()),
                        "reason",
                        Value.of(fix.reason()),
                        "at",
                        Value.of(fix.at().toString()),
                        "lastRevert",
                        Value.of(fix.lastRevert().toString())));
    }

    private static Hotfix hotfix(JsonObject stored) {
        return new Hotfix(
                stored.integer("step", 0, Long.MAX_VALUE),
                new Hotfix.Patch(stored.text("parent"), stored.text("revision")),
                stored.text("by"),
                stored.text("reason"),
                Instant.parse(stored.text("at")),
                Instant.parse(stored.text("lastRevert")));
    }
}
