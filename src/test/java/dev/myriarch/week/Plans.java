package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.week.Request.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the plan of a {@code myrctl} command from the API, as a dialog does before the operator
 * confirms.
 */
record Plans(World world, Advice command, boolean isAdvised) {
    private static final Value NONE = Json.read("{}");

    private static final Map<String, Kind> METHODS =
            Map.of(
                    "revert",
                    Kind.REVERT,
                    "accept",
                    Kind.ACCEPT,
                    "hotfix",
                    Kind.HOTFIX,
                    "promotion",
                    Kind.PROMOTION);

    /** One for each fleet that the command acts on. */
    List<Request> requests() {
        FleetId fleet = command.target();
        String path = "/fleets/" + world.name(fleet);
        return switch (command.verb()) {
            case "commit undo", "commit accept", "commit promote" -> ofCommit();
            case "fleet revert" ->
                    one(Kind.REVERT, read(path + "/revert-plan" + query("to")).at("plan"));
            case "fleet unpin" -> one(Kind.UNPIN, read(path + "/unpin-plan"));
            case "fleet promote" ->
                    one(
                            command.option("--only").isEmpty() ? Kind.PROMOTION : Kind.HOTFIX,
                            read(path + "/promotion-plan" + query("only") + query("revision"))
                                    .at("plan"));
            case "rollout rollback" ->
                    one(
                            Kind.ROLLBACK,
                            read("/rollouts/" + latestRollout(fleet) + "/rollback-plan"));
            case "fleet accept", "rollout accept-finding" -> one(Kind.ACCEPT, NONE);
            case "rollout pause" -> one(Kind.PAUSE, NONE);
            case "rollout resume" -> one(Kind.RESUME, NONE);
            case "rollout retry" -> one(Kind.RETRY, NONE);
            case "rollout abort" -> one(Kind.ABORT, NONE);
            case "rollout override-freeze" -> one(Kind.OVERRIDE_FREEZE, NONE);
            // Only a dead host of staging holds anything, and its failure ends with it.
            case "agent delete" ->
                    List.of(
                            new Request(
                                    Kind.ACCEPT,
                                    fleet.staging(),
                                    NONE,
                                    Optional.empty(),
                                    isAdvised));
            case "rollout override-backlog" -> one(Kind.OVERRIDE_BACKLOG, NONE);
            default -> one(Kind.OTHER, NONE);
        };
    }

    private List<Request> ofCommit() {
        GitBranch.Entry commit = world.git.find(command.arguments().get(2));
        Value plan =
                read(
                        "/commits/%s/%s-plan%s"
                                .formatted(
                                        commit.sha(), command.arguments().get(1), query("fleet")));
        List<Request> requests = new ArrayList<>();
        for (Value each : list(plan, "fleets")) {
            Kind kind = METHODS.get(text(each, "method"));
            if (kind != null) {
                requests.add(
                        new Request(
                                kind,
                                FleetId.of(text(each, "fleet")),
                                each.at("plan"),
                                Optional.of(commit),
                                isAdvised));
            }
        }
        return requests;
    }

    private List<Request> one(Kind kind, Value plan) {
        return List.of(new Request(kind, command.target(), plan, Optional.empty(), isAdvised));
    }

    private String latestRollout(FleetId fleet) {
        return list(read("/rollouts?limit=1&fleet=" + world.name(fleet)), "items").stream()
                .map(each -> text(each, "id"))
                .findFirst()
                .orElse("none");
    }

    private String query(String option) {
        String value = command.option("--" + option);
        return value.isEmpty() ? "" : "?" + option + "=" + value;
    }

    private Value read(String path) {
        try {
            return world.leader().get(path);
        } catch (HttpSession.Rejected _) {
            return NONE;
        }
    }
}
