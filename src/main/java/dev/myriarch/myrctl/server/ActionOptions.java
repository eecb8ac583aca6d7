package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.FormatOption;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.view.MaskingText;
import dev.myriarch.myrctl.view.PlanSteps;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.view.ActionAcceptedView;
import dev.myriarch.platform.gen.view.View;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that every action on a server has, and how the action prints its result. */
public final class ActionOptions {
    public static final String EXIT_CODES =
            "Exit codes: 0 done, 1 rejected by the server, 2 usage or other error, 4 not signed in or not permitted, 5 no response.";

    @Mixin private final ServerOptions server = new ServerOptions();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "Output format: text (default), json or yaml.")
    private String output = "text";

    /** Sends one request and prints the message of its response. Returns the exit code. */
    int post(
            CliContext cli,
            Operation operation,
            Map<String, String> path,
            Map<String, Value> body) {
        return run(
                cli,
                client ->
                        new ActionAcceptedView(
                                client.post(operation, path, new Value.Mapping(body))),
                ActionOptions::message);
    }

    /** Prints the result of {@code requests}, with {@code text} unless JSON or YAML is wanted. */
    public <T extends View> int run(
            CliContext cli, Function<RestClient, T> requests, Function<T, String> text) {
        try (RestClient client = connect(cli)) {
            print(cli, requests.apply(client), text);
            return 0;
        }
    }

    /** Rejects an unknown format first, so that the action does not run with it. */
    public RestClient connect(CliContext cli) {
        FormatOption.check(output, List.of("text", "json", "yaml"));
        return server.connect(cli);
    }

    <T extends View> void print(CliContext cli, T result, Function<T, String> text) {
        print(cli, result.raw(), () -> text.apply(result));
    }

    /** Also for a result that is no response. */
    public void print(CliContext cli, Value result, Supplier<String> text) {
        cli.out()
                .println(
                        OutputText.structured(output, result)
                                .orElseGet(() -> text.get().stripTrailing()));
        cli.out().flush();
    }

    /** For {@code --dry-run}. A script also gets the lost masking on standard error. */
    <T extends View> void printPlan(
            CliContext cli, T plan, Function<Value, T> view, Function<T, String> text) {
        print(cli, plan, _ -> PlanSteps.first(plan, view, text));
        warnOfLostMasking(cli, plan);
    }

    void warnOfLostMasking(CliContext cli, View plan) {
        if (!cli.hasPerson() || !isText()) {
            MaskingText.warningsIn(plan).forEach(cli.err()::println);
            cli.err().flush();
        }
    }

    public boolean isText() {
        return output.equals("text");
    }

    /** For one of several results: YAML documents need a separator. */
    public void printNext(CliContext cli, Value result, Supplier<String> text) {
        if (output.equals("yaml")) {
            cli.out().println("---");
        }
        print(cli, result, text);
    }

    public static String message(ActionAcceptedView response) {
        String message = OutputText.plain(response.message());
        return message.isEmpty() ? "done" : message;
    }
}
