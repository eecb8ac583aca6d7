package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.MaskingConsent;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.check.CheckFinding.Acceptance;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.pg.CommitHistoryPg;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Stores each {@link MaskingConsent} as a shared value under its fleet. Thread-safe. */
record MaskingConsentsPg(Database database) {
    /** After this time, the loss pauses the rollout as usual. */
    private static final Duration LIFETIME = Duration.ofDays(30);

    private static final int MAX_PER_FLEET = 1_000;

    void add(String fleet, MaskingConsent consent) {
        String json =
                Json.write(
                        new Value.Mapping(
                                Map.of(
                                        "undo",
                                                Value.of(
                                                        consent.purpose() == RolloutPurpose.REVERT),
                                        "revision", Value.of(consent.revision()),
                                        "commits", sorted(consent.commits()),
                                        "ids", sorted(consent.ids()),
                                        "by", Value.of(consent.by().by()),
                                        "at", Value.of(consent.by().at().toString()))));
        boolean _ =
                values(consent.by().at())
                        .putIfAbsent(
                                prefix(fleet) + Sha256.hex(json),
                                json.getBytes(StandardCharsets.UTF_8),
                                LIFETIME);
    }

    List<MaskingConsent> of(String fleet, Instant now) {
        return values(now).list(prefix(fleet), MAX_PER_FLEET).values().stream()
                .map(each ->
                        JsonObject.readStored(
                                new String(each, StandardCharsets.UTF_8),
                                "a consent to lost masking"))
                .map(each ->
                        new MaskingConsent(
                                each.flag("undo") ? RolloutPurpose.REVERT : RolloutPurpose.CHANGE,
                                each.text("revision"),
                                Set.copyOf(each.texts("commits")),
                                Set.copyOf(each.texts("ids")),
                                new Acceptance(each.text("by"), Instant.parse(each.text("at")))))
                .toList();
    }

    Set<String> commits(Rollout rollout) {
        String from = RolloutPurpose.previousRevision(rollout).orElse("");
        String to = rollout.change().to();
        return new CommitHistoryPg(database)
                .log(List.of(from, to)).between(rollout.change().fleet(), from, to).stream()
                        .map(FleetCommit::sha)
                        .collect(Collectors.toSet());
    }

    private KeyValueStorePg values(Instant now) {
        return new KeyValueStorePg(database, InstantSource.fixed(now));
    }

    private static Value sorted(Set<String> texts) {
        return Value.ofTexts(texts.stream().sorted().toList());
    }

    private static String prefix(String fleet) {
        return "rollout/unmasked/" + fleet + "/";
    }
}
