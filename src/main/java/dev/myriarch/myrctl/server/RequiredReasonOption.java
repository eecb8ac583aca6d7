package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CommandException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code --reason} option of an action that the server refuses without a reason. */
final class RequiredReasonOption {
    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "Reason, for the audit log. Required, except for a dry run.")
    private @Nullable String reason;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    /**
     * A new, mutable request body that has the reason.
     *
     * @throws CommandException if there is no reason, and this is no dry run
     */
    Map<String, Value> body() {
        Map<String, Value> body = new LinkedHashMap<>();
        if (reason != null) {
            body.put("reason", Value.of(reason));
        } else if (!isDryRun()) {
            throw CommandException.trouble("add --reason; it goes into the audit log");
        }
        return body;
    }

    private boolean isDryRun() {
        return Objects.requireNonNull(command)
                .commandLine()
                .getParseResult()
                .hasMatchedOption("--dry-run");
    }
}
