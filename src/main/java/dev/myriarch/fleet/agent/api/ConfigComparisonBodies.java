package dev.myriarch.fleet.agent.api;

import dev.myriarch.fleet.agent.drift.ConfigComparison;
import dev.myriarch.platform.gen.ConfigComparisonDto;
import dev.myriarch.platform.gen.ConfigComparisonRowDto;
import dev.myriarch.platform.gen.ConfigValueChangeDto;
import java.util.Locale;

/** Converts a side-by-side comparison to its API body. */
final class ConfigComparisonBodies {
    private ConfigComparisonBodies() {}

    static ConfigComparisonDto of(ConfigComparison comparison) {
        return ConfigComparisonDto.withMode(comparison.mode().name().toLowerCase(Locale.ROOT))
                .proof(comparison.proof().map(AgentBodies::proofBody))
                .rows(comparison.rows().stream().map(ConfigComparisonBodies::row).toList())
                .changed(comparison.counts().changed())
                .removed(comparison.counts().removed())
                .added(comparison.counts().added())
                .changes(
                        comparison.changes().stream()
                                .map(each ->
                                        new ConfigValueChangeDto(
                                                each.path(), each.from(), each.to()))
                                .toList());
    }

    private static ConfigComparisonRowDto row(ConfigComparison.Row row) {
        return new ConfigComparisonRowDto(
                row.kind().name().toLowerCase(Locale.ROOT), row.from(), row.to());
    }
}
