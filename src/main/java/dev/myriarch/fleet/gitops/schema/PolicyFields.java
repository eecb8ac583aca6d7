package dev.myriarch.fleet.gitops.schema;

import static dev.myriarch.fleet.gitops.schema.SchemaFields.BOOL;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.DISPLAY_NAME;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.DURATION;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.NO;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.NUMBER;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.SELECTOR;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.TEXT;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.TIMEOUT;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.choice;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.list;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.object;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.optional;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.required;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.text;

import dev.myriarch.fleet.gitops.model.TextForm;
import dev.myriarch.fleet.gitops.schema.FieldType.Field;
import dev.myriarch.fleet.gitops.schema.FieldType.IntType;
import dev.myriarch.fleet.gitops.schema.FieldType.ObjectType;
import dev.myriarch.fleet.gitops.setting.PolicySetting;
import dev.myriarch.fleet.gitops.setting.SettingType;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.IssueCode;
import java.util.stream.Stream;

/** The fields of rollout policies. */
final class PolicyFields {
    private static final ObjectType WAVE =
            object(
                            required("name", TEXT, "Unique in the policy."),
                            optional("selector", SELECTOR, "Agents in the wave.")
                                    .wrongIs(IssueCode.SELECTOR_INVALID),
                            optional(
                                    "percent",
                                    new IntType(1, 100),
                                    "Cumulative percentage of agents; must increase from wave to wave."),
                            optional(
                                    "count",
                                    new IntType(1, 1_000_000),
                                    "Cumulative number of agents; must increase from wave to wave."),
                            optional(
                                    "splitAbovePercent",
                                    new IntType(10, 100),
                                    "The wave is split if it has more than this percentage of the rollout's agents, including offline ones."),
                            optional(
                                            "requireApproval",
                                            BOOL,
                                            "Whether the wave requires approval to start.")
                                    .or(NO),
                            optional(
                                            "checks",
                                            list(CheckFields.CHECK),
                                            "Checks that must pass before the next wave starts; at most 10.")
                                    .wrongIs(IssueCode.CHECK_INVALID))
                    .exactlyOne("selector", "percent", "count");

    private static final Field TIMEZONE =
            optional("timezone", TEXT, "Time zone (IANA name, Windows ID or offset), or agent.")
                    .or("agent");

    private static final ObjectType WINDOW =
            object(
                    optional("days", list(text(TextForm.WEEKDAY)), "Every day when empty."),
                    required(
                            "start", text(TextForm.TIME_OF_DAY), "Start of the window, in quotes."),
                    required(
                            "end",
                            text(TextForm.TIME_OF_DAY),
                            "End of the window, in quotes; on the next day when it is not"
                                    + " after start."),
                    TIMEZONE);

    private static final ObjectType SITE_LIMIT =
            object(
                    required(
                            "attribute",
                            TEXT,
                            "Attribute that names the site; agents without it count as one site."),
                    required(
                            "limit",
                            new IntType(1, 1_000_000),
                            "Maximum agents changing at once per site."));

    private static final ObjectType FREEZE =
            object(
                    required(
                            "name",
                            TEXT,
                            "Shown on rollouts that are waiting for the freeze to end."),
                    optional("from", text(TextForm.WALL_TIME), "Start of a one-time freeze."),
                    optional("to", text(TextForm.WALL_TIME), "Its end."),
                    optional(
                            "days",
                            list(text(TextForm.WEEKDAY)),
                            "Days on which a recurring freeze starts; every day if empty."),
                    optional("start", text(TextForm.TIME_OF_DAY), "Start time, in quotes."),
                    optional(
                            "end",
                            text(TextForm.TIME_OF_DAY),
                            "End time, in quotes; on the next day when it is not after start."),
                    TIMEZONE);

    private static final ObjectType ORDERED =
            object(
                    DISPLAY_NAME,
                    optional(
                                    "waves",
                                    list(WAVE),
                                    "Waves, in order; defaults to a single wave with all agents.")
                            .wrongIs(IssueCode.WAVE_INVALID),
                    field(PolicySetting.MAX_CONCURRENT),
                    field(PolicySetting.ONE_AT_A_TIME),
                    optional(
                            "maxConcurrentPer",
                            SITE_LIMIT,
                            "Concurrency per site; unlimited if omitted."),
                    optional(
                            "approval",
                            section("approval"),
                            "Who may approve a wave; any operator if omitted."),
                    field(PolicySetting.HEALTH_WAIT),
                    optional(
                            "applyTimeout",
                            TIMEOUT,
                            "Timeout per agent; defaults to 10m for configurations and 30m for versions."),
                    field(PolicySetting.OFFLINE_GRACE_PERIOD),
                    optional(
                            "failureThreshold",
                            section("failureThreshold"),
                            "When a wave fails. If both are 0, one failed agent is enough."),
                    optional(
                            "dataFlow",
                            section("dataFlow"),
                            "The data flow check of each wave, for fleets with selfTelemetry."),
                    field(PolicySetting.REQUIRE_RUNNING_PROOF),
                    field(PolicySetting.ON_FAILURE),
                    field(PolicySetting.ROLLBACK_FAILED_AGENTS),
                    field(PolicySetting.JOINING),
                    field(PolicySetting.TIMEZONE_ATTRIBUTE),
                    optional(
                            "defaultTimezone",
                            TEXT,
                            "Time zone for agents without that attribute."),
                    optional(
                                    "maintenanceWindows",
                                    list(WINDOW),
                                    "When agents may start changing; any time if omitted.")
                            .wrongIs(IssueCode.WINDOW_INVALID),
                    optional(
                                    "freezes",
                                    list(FREEZE),
                                    "Periods when no agent starts changing, even during a window.")
                            .wrongIs(IssueCode.WINDOW_INVALID));

    /** Top-level settings that have no place above follow at the end. */
    static final ObjectType SPEC =
            object(
                    Stream.concat(ORDERED.fields().stream(), section("").fields().stream())
                            .distinct()
                            .toArray(Field[]::new));

    private PolicyFields() {}

    private static ObjectType section(String name) {
        return object(
                PolicySetting.in(name).stream().map(PolicyFields::field).toArray(Field[]::new));
    }

    private static Field field(PolicySetting setting) {
        FieldType type =
                switch (setting.type()) {
                    case SettingType.Flag _ -> BOOL;
                    case SettingType.Range range -> new IntType(range.min(), range.max());
                    case SettingType.Factor _ -> NUMBER;
                    case SettingType.Time _ -> DURATION;
                    case SettingType.Text _ -> TEXT;
                    case SettingType.Choice choice -> new FieldType.ChoiceType(choice.values());
                };
        // The schema shows a factor's default without a fraction.
        Value fallback =
                setting.type() instanceof SettingType.Factor factor
                        ? Value.of(factor.byDefault())
                        : setting.type().defaultValue();
        return optional(setting.key(), type, setting.description()).or(fallback);
    }
}
