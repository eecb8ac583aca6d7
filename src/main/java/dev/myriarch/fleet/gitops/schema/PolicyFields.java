package dev.myriarch.fleet.gitops.schema;

import static dev.myriarch.fleet.gitops.schema.SchemaFields.BOOL;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.COUNT;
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
import dev.myriarch.fleet.gitops.schema.FieldType.IntType;
import dev.myriarch.fleet.gitops.schema.FieldType.ObjectType;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.IssueCode;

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
                    optional(
                                    "timezone",
                                    TEXT,
                                    "Time zone (IANA name, Windows ID or offset), or agent.")
                            .or("agent"));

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
                    optional(
                                    "timezone",
                                    TEXT,
                                    "Time zone (IANA name, Windows ID or offset), or agent.")
                            .or("agent"));

    private static final ObjectType DATA_FLOW =
            object(
                    optional("enabled", BOOL, "Whether waves are checked.").or(Value.of(true)),
                    optional(
                                    "maxFailedPercent",
                                    new IntType(0, 100),
                                    "An agent fails if an exporter drops more of its items; 100 disables the rule.")
                            .or(Value.of(1)),
                    optional(
                                    "maxRefusedPercent",
                                    new IntType(0, 100),
                                    "An agent fails if a receiver refuses more of its items; 100 disables the rule.")
                            .or(Value.of(1)),
                    optional(
                                    "maxVolumeDropPercent",
                                    new IntType(0, 100),
                                    "The rollout pauses if a wave's exported volume falls by more; 100 allows any drop.")
                            .or(Value.of(50)),
                    optional(
                                    "failOnStalledQueue",
                                    BOOL,
                                    "Whether an agent fails if an exporter queues data and sends nothing.")
                            .or(Value.of(true)),
                    optional(
                                    "failOnMissingReports",
                                    BOOL,
                                    "Whether an agent fails if its reports stop after the change.")
                            .or(Value.of(true)),
                    optional(
                                    "maxIncreaseFactor",
                                    NUMBER,
                                    "The rollout pauses if items, memory or CPU rise by more than this factor, which is from 2 to 1000; 0 allows any increase.")
                            .or(Value.of(3)),
                    optional(
                                    "pauseOnNewWarnings",
                                    BOOL,
                                    "Whether the rollout pauses if changed agents keep logging a new warning or error.")
                            .or(Value.of(true)),
                    optional(
                                    "onInconclusive",
                                    choice("continue", "pause"),
                                    "What happens when no host can prove a change, for example without traffic.")
                            .or("continue"),
                    optional(
                                    "onUndeclaredEffect",
                                    choice("continue", "pause"),
                                    "What happens when a change has an effect that it does not declare. With pause, the items of what it touches must stay within their measured noise.")
                            .or("continue"));

    static final ObjectType SPEC =
            object(
                    DISPLAY_NAME,
                    optional(
                                    "waves",
                                    list(WAVE),
                                    "Waves, in order; defaults to a single wave with all agents.")
                            .wrongIs(IssueCode.WAVE_INVALID),
                    optional(
                                    "maxConcurrent",
                                    COUNT,
                                    "Maximum agents changing at once; 0 means unlimited.")
                            .or(Value.of(0)),
                    optional(
                                    "oneAtATime",
                                    BOOL,
                                    "Whether an agent restarts only while no other agent of its fleet does: also in rollbacks, across"
                                            + " rollouts, and after it missed one. Implies maxConcurrent: 1 and excludes rollbackFailedAgents.")
                            .or(NO),
                    optional(
                            "maxConcurrentPer",
                            SITE_LIMIT,
                            "Concurrency per site; unlimited if omitted."),
                    optional(
                            "approval",
                            object(
                                    optional(
                                                    "differentPerson",
                                                    BOOL,
                                                    "Prevents people from approving their own commit or version choice.")
                                            .or(NO)),
                            "Who may approve a wave; any operator if omitted."),
                    optional("healthWait", DURATION, "How long an agent must stay healthy.")
                            .or("60s"),
                    optional(
                            "applyTimeout",
                            TIMEOUT,
                            "Timeout per agent; defaults to 10m for configurations and 30m for versions."),
                    optional(
                                    "offlineGracePeriod",
                                    DURATION,
                                    "How long an agent may be offline before it is skipped, counted from when it left.")
                            .or("15m"),
                    optional(
                            "failureThreshold",
                            object(
                                    optional(
                                                    "maxFailed",
                                                    COUNT,
                                                    "Number of failed agents in a wave; 0 disables it.")
                                            .or(Value.of(0)),
                                    optional(
                                                    "maxFailedPercent",
                                                    new IntType(0, 100),
                                                    "Percentage of failed agents in a wave, not counting skipped and cancelled ones; 0 disables it.")
                                            .or(Value.of(0))),
                            "When a wave fails. If both are 0, one failed agent is enough."),
                    optional(
                            "dataFlow",
                            DATA_FLOW,
                            "The data flow check of each wave, for fleets with selfTelemetry."),
                    optional(
                                    "requireRunningProof",
                                    BOOL,
                                    "Whether an agent fails if its effective configuration differs from the desired one.")
                            .or(Value.of(true)),
                    optional(
                                    "onFailure",
                                    choice("pause", "rollback"),
                                    "What happens when a wave fails.")
                            .or("pause"),
                    optional(
                                    "rollbackFailedAgents",
                                    BOOL,
                                    "Whether an agent that fails in a configuration rollout returns to its previous configuration at once. It still counts as failed.")
                            .or(Value.of(false)),
                    optional(
                                    "joining",
                                    choice("immediate", "waves"),
                                    "How agents that enter a fleet get its configuration: without a rollout, or"
                                            + " through the waves, with new agents on the last good revision until then. Only a fleet's configPolicy counts.")
                            .or("immediate"),
                    optional(
                                    "timezoneAttribute",
                                    TEXT,
                                    "Attribute that holds an agent's time zone.")
                            .or("site.timezone"),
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

    private PolicyFields() {}
}
