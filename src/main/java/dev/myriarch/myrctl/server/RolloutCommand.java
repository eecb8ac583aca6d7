package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.ConfirmationPrompt;
import dev.myriarch.myrctl.cli.FormatOption;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.remote.RestClient.Parameter;
import dev.myriarch.platform.gen.Operation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows, follows and steers rollouts. */
@Command(
        name = "rollout",
        description = {
            "Shows, watches and controls rollouts.",
            "Actions: list, watch, evidence, approve, pause, resume, abort, retry, rollback,"
                    + " override-freeze, check.",
            "myrctl rollout check FILE runs a policy's checks once, without a myriarch server.",
            "Exit codes: 0 done, 1 refused by the server or the watched rollout did not"
                    + " complete, 2 usage or other error, 3 timed out, 4 not signed in or not"
                    + " permitted, 5 no answer."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class RolloutCommand implements Callable<Integer> {
    private final CliContext cli;

    @Parameters(index = "0", paramLabel = "ACTION", description = "The action to run.")
    private String action = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "ROLLOUT",
            description =
                    "Rollout ID, or a fleet name for its latest rollout. For check: a"
                            + " policy file or the repository folder.")
    private @Nullable String name;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "Reason, for the timeline and the audit log.")
    private @Nullable String reason;

    @Option(
            names = "--expect-status",
            paramLabel = "STATUS",
            description = "Acts only if the rollout has this status.")
    private @Nullable String expected;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to watch, such as 30m (default: 24h).")
    private String timeout = "24h";

    @Mixin private final RolloutCheckRunner check = new RolloutCheckRunner();
    @Mixin private final ConfirmationPrompt confirmation = new ConfirmationPrompt();
    @Mixin private final ServerOptions options = new ServerOptions();
    @Mixin private final FormatOption outputFormat = new FormatOption();

    public RolloutCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        boolean json = outputFormat.isJson("text");
        if (action.equals("check")) {
            Path file = name == null ? cli.repository() : Path.of(name);
            return check.run(cli, file, json);
        }
        try (RestClient server = options.connect(cli)) {
            return switch (action) {
                case "list" -> list(server, json);
                case "watch" -> watch(server, json);
                case "evidence" -> evidence(server);
                default -> act(server, json);
            };
        }
    }

    private int list(RestClient server, boolean json) {
        Value page =
                server.get(
                        Operation.LIST_ROLLOUTS,
                        Map.of(),
                        name == null ? List.of() : List.of(new Parameter("fleet", name)));
        cli.out()
                .print(
                        json
                                ? OutputText.json(page) + "\n"
                                : ResourceTable.ROLLOUTS.table(
                                        ResponseFields.list(page, "items"), false));
        return 0;
    }

    private int watch(RestClient server, boolean json) {
        String id = ResponseFields.text(RolloutWatch.find(server, needed()), "id");
        String[] last = {""};
        Value end =
                new RolloutWatch(duration(timeout))
                        .until(
                                "the rollout has not ended",
                                () -> {
                                    Value rollout = RolloutWatch.find(server, id);
                                    String line = RolloutWatch.line(rollout);
                                    if (!line.equals(last[0])) {
                                        cli.out().println(json ? OutputText.json(rollout) : line);
                                        cli.out().flush();
                                        last[0] = line;
                                    }
                                    return isOver(rollout)
                                            ? Optional.of(rollout)
                                            : Optional.empty();
                                });
        return ResponseFields.text(end, "status").equals("completed")
                ? 0
                : CommandException.NEGATIVE;
    }

    /** As the server signed it; {@code myrctl verify evidence} reads it. */
    private int evidence(RestClient server) {
        String id = ResponseFields.text(RolloutWatch.find(server, needed()), "id");
        Value signed = server.get(Operation.GET_ROLLOUT_EVIDENCE, Map.of("id", id), List.of());
        cli.out().println(Json.write(signed));
        return 0;
    }

    private static boolean isOver(Value rollout) {
        return RolloutWatch.OVER.contains(ResponseFields.text(rollout, "status"));
    }

    private int act(RestClient server, boolean json) {
        ServerAction wanted =
                ServerAction.of("rollout").stream()
                        .filter(each -> each.text().equals(action))
                        .findFirst()
                        .orElseThrow(() ->
                                CommandException.trouble(
                                        "there is no action \"%s\"; choose from list, watch, evidence, check, %s"
                                                .formatted(action, ServerAction.texts("rollout"))));
        Value before = RolloutWatch.toSteer(server, needed());
        confirmation.ask(cli, "%s %s".formatted(action, RolloutWatch.line(before)));
        Map<String, Value> body = new LinkedHashMap<>();
        Optional.ofNullable(reason).ifPresent(text -> body.put("reason", Value.of(text)));
        Optional.ofNullable(expected)
                .ifPresent(status -> body.put("expectedStatus", Value.of(status)));
        if (wanted == ServerAction.APPROVE) {
            // What is approved is the wave that is shown now, not one that begins meanwhile.
            body.put("wave", Value.of(ResponseFields.number(before, "currentWave")));
        }
        Value after =
                server.post(
                        wanted.operation(),
                        Map.of("id", ResponseFields.text(before, "id")),
                        new Value.Mapping(body));
        cli.out().println(json ? OutputText.json(after) : RolloutWatch.line(after));
        return 0;
    }

    private String needed() {
        if (name == null) {
            throw CommandException.trouble(
                    "rollout %s needs a rollout ID or a fleet name".formatted(action));
        }
        return name;
    }

    static Duration duration(String text) {
        return GoDuration.parse(text)
                .map(GoDuration::toDuration)
                .filter(Duration::isPositive)
                .orElseThrow(() ->
                        CommandException.trouble(
                                "\"%s\" is not a duration such as 30m".formatted(text)));
    }
}
