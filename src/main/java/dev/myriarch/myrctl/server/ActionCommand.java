package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FormatOption;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.remote.RestClient;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The actions on agents, fleets, the repository and the server itself. */
@Command(mixinStandardHelpOptions = true, versionProvider = MyrctlVersion.class)
public final class ActionCommand implements Callable<Integer> {
    private static final String AGENT = "agent";

    private final CliContext cli;
    private final String command;

    @Parameters(index = "0", paramLabel = "ACTION", description = "The action to run.")
    private String action = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "An agent (host name or ID), fleet, distribution, channel or revision.")
    private @Nullable String name;

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "VERSION",
            description = "Collector version, for set-version, acknowledge and prefetch.")
    private @Nullable String version;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason, for the audit log.")
    private @Nullable String reason;

    @Mixin private final ServerOptions options = new ServerOptions();
    @Mixin private final FormatOption outputFormat = new FormatOption();

    private ActionCommand(CliContext cli, String command) {
        this.cli = cli;
        this.command = command;
    }

    /**
     * @param about what the actions do, for people
     */
    public static CommandLine create(CliContext cli, String command, String about) {
        CommandLine line = new CommandLine(new ActionCommand(cli, command));
        line.getCommandSpec()
                .name(command)
                .usageMessage()
                .description(
                        about,
                        "Actions: " + ServerAction.texts(command) + ".",
                        "Exit codes: 0 done, 1 refused by the server, 2 usage or other"
                                + " error, 4 not signed in or not permitted, 5 no answer.");
        return line;
    }

    @Override
    public Integer call() {
        boolean json = outputFormat.isJson("text");
        ServerAction wanted =
                ServerAction.of(command).stream()
                        .filter(each -> each.text().equals(action))
                        .findFirst()
                        .orElseThrow(() ->
                                CommandException.trouble(
                                        "there is no action \"%s\"; choose from %s%s"
                                                .formatted(
                                                        action,
                                                        ServerAction.texts(command),
                                                        lister())));
        Call call = call(wanted);
        if (reason != null && !call.body().containsKey("reason")) {
            throw CommandException.trouble(
                    "%s %s takes no reason: leave out --reason".formatted(command, action));
        }
        try (RestClient server = options.connect(cli)) {
            Map<String, String> path = new HashMap<>(call.path());
            if (command.equals(AGENT)) {
                path.computeIfPresent("id", (_, given) -> AgentIdResolver.id(server, given));
            }
            Value done = server.post(wanted.operation(), path, new Value.Mapping(call.body()));
            String message = OutputText.plain(ResponseFields.text(done, "message"));
            cli.out().println(json ? OutputText.json(done) : message.isEmpty() ? "done" : message);
            return 0;
        }
    }

    /** People look for lists here, too. */
    private String lister() {
        return switch (command) {
            case AGENT, "fleet", "release" -> "; \"myrctl get %ss\" lists them".formatted(command);
            default -> "";
        };
    }

    private record Call(Map<String, String> path, Map<String, Value> body) {}

    private Call call(ServerAction wanted) {
        Map<String, Value> body = new LinkedHashMap<>();
        return switch (wanted) {
            case RESTART, RESYNC, REENROLL -> new Call(agent(), withReason(body));
            case DELETE -> new Call(agent(), body);
            case SET_VERSION -> {
                body.put("version", Value.of(needed(version, "a version")));
                yield fleet(body);
            }
            case CLEAR_VERSION -> fleet(body);
            case TEST_CHANNEL ->
                    new Call(Map.of("name", needed(name, "the name of a channel")), body);
            case SYNC, REFRESH_RELEASES -> new Call(Map.of(), body);
            case ACKNOWLEDGE_RELEASE ->
                    new Call(
                            Map.of(
                                    "distribution",
                                    needed(name, "a distribution, such as otelcol-contrib"),
                                    "version",
                                    needed(version, "a version")),
                            body);
            case PREFETCH -> {
                body.put("distribution", Value.of(needed(name, "a distribution")));
                body.put("version", Value.of(needed(version, "a version")));
                yield new Call(Map.of(), body);
            }
            case CONFIRM -> {
                body.put("revision", Value.of(needed(name, "the revision to confirm")));
                yield new Call(Map.of(), body);
            }
            case STOP_CHANGES, ALLOW_CHANGES -> {
                body.put("enabled", Value.of(wanted == ServerAction.STOP_CHANGES));
                yield new Call(Map.of(), withReason(body));
            }
            case APPROVE, PAUSE, RESUME, ABORT, RETRY, ROLLBACK, OVERRIDE_FREEZE, PLAN ->
                    throw new IllegalStateException("rollouts and plans have their own commands");
        };
    }

    private Map<String, String> agent() {
        return Map.of("id", needed(name, "an agent's host name or ID"));
    }

    private Call fleet(Map<String, Value> body) {
        return new Call(Map.of("name", needed(name, "the name of a fleet")), withReason(body));
    }

    private Map<String, Value> withReason(Map<String, Value> body) {
        Optional.ofNullable(reason).ifPresent(text -> body.put("reason", Value.of(text)));
        return body;
    }

    private String needed(@Nullable String given, String what) {
        if (given == null) {
            throw CommandException.trouble("%s %s needs %s".formatted(command, action, what));
        }
        return given;
    }
}
