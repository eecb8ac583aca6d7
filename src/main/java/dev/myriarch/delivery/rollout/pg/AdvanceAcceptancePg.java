package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.check.AnalysisJson;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.marks.AdvanceAcceptance;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stores each finding as a shared value, under its fleet and commit. Thread-safe. */
public final class AdvanceAcceptancePg implements AdvanceAcceptance {
    /** After this time the acceptance expires, and the finding pauses the rollout as usual. */
    private static final Duration LIFETIME = Duration.ofDays(30);

    private static final int MAX_PER_FLEET = 1_000;

    private final Database database;
    private final InstantSource clock;

    private AdvanceAcceptancePg(Database database, InstantSource clock) {
        this.database = database;
        this.clock = clock;
    }

    public static AdvanceAcceptance of(Database database, InstantSource clock) {
        return new AdvanceAcceptancePg(database, clock);
    }

    @Override
    public void accept(
            String commit, String fleet, List<CheckFinding> findings, String by, String reason) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
        int _ =
                database.inTransaction(transaction -> {
                    var values = new KeyValueStorePg(transaction, clock);
                    List<String> added = new ArrayList<>();
                    for (CheckFinding each : findings) {
                        String key =
                                prefix(fleet)
                                        + commit
                                        + "/"
                                        + Sha256.hex(each.subject().id() + " " + each.text());
                        if (AdvanceAcceptance.appliesTo(each)
                                && values.putIfAbsent(key, stored(each, by, now), LIFETIME)) {
                            added.add(each.subject().id());
                        }
                    }
                    if (!added.isEmpty()) {
                        var details =
                                new Value.Mapping(
                                        Map.of(
                                                "commit",
                                                Value.of(commit),
                                                "inAdvance",
                                                Value.ofTexts(added),
                                                "reason",
                                                Value.of(reason)));
                        new AuditLogPg(transaction)
                                .record(
                                        AuditAction.ACCEPT_FAILURE.event(
                                                now, by, fleet, true, details));
                    }
                    return added.size();
                });
    }

    /** Encodes the finding without its text and hosts, which belong to another fleet. */
    private static byte[] stored(CheckFinding finding, String by, Instant now) {
        var copy =
                new CheckFinding(
                        finding.subject(),
                        CheckFinding.Severity.PAUSE,
                        "expected from an earlier stage: " + finding.subject().id(),
                        new CheckFinding.Extent(0, now, 0, List.of()),
                        finding.measurement(),
                        Optional.empty(),
                        Optional.empty(),
                        CheckFinding.Trait.IN_ADVANCE);
        return AnalysisJson.writeFinding(copy.accepted(new CheckFinding.Acceptance(by, now)))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** The findings that were accepted for the commits that this rollout brings to its fleet. */
    static List<CheckFinding> find(Database database, Rollout rollout, Instant now) {
        if (rollout.keepsConfiguration() || rollout.purpose() != RolloutPurpose.CHANGE) {
            return List.of();
        }
        String fleet = rollout.change().fleet();
        Map<String, byte[]> stored =
                new KeyValueStorePg(database, InstantSource.fixed(now))
                        .list(prefix(fleet), MAX_PER_FLEET);
        if (stored.isEmpty()) {
            return List.of();
        }
        List<String> brought =
                new MaskingConsentsPg(database)
                        .commits(rollout).stream()
                                .map(commit -> prefix(fleet) + commit + "/")
                                .toList();
        return stored.entrySet().stream()
                .filter(each -> brought.stream().anyMatch(each.getKey()::startsWith))
                .map(each ->
                        AnalysisJson.readFinding(
                                new String(each.getValue(), StandardCharsets.UTF_8)))
                .toList();
    }

    private static String prefix(String fleet) {
        return "rollout/accepted/" + fleet + "/";
    }
}
