package dev.myriarch.myrctl;

import dev.myriarch.lib.base.Nearest;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Words the errors of the argument parser for users. */
final class UsageError {
    /** The commands under which users look for a list. */
    private static final Set<String> LISTED = Set.of("agent", "commit", "fleet", "release");

    private UsageError() {}

    static String message(ParameterException problem) {
        CommandLine command = problem.getCommandLine();
        Set<String> actions = command.getSubcommands().keySet();
        if (problem instanceof UnmatchedArgumentException unmatched
                && !unmatched.isUnknownOption()
                && !unmatched.getUnmatched().isEmpty()) {
            String word = unmatched.getUnmatched().getFirst();
            if (actions.isEmpty()) {
                return "unexpected argument \"%s\"".formatted(word);
            }
            return command.getParent() == null
                    ? "there is no command \"%s\"%s".formatted(word, Nearest.hint(word, actions))
                    : "there is no action \"%s\"; %s".formatted(word, choices(command));
        }
        String message = String.valueOf(problem.getMessage());
        if (problem instanceof UnmatchedArgumentException
                && !actions.isEmpty()
                && command.getCommandSpec().args().stream()
                        .allMatch(arg -> arg.isOption() && arg.type() == boolean.class)) {
            return "%s; options follow the %s"
                    .formatted(message, command.getParent() == null ? "command" : "action");
        }
        return command.getParent() != null && message.equals("Missing required subcommand")
                ? "%s needs an action; %s".formatted(command.getCommandName(), choices(command))
                : message;
    }

    private static String choices(CommandLine command) {
        String name = command.getCommandName();
        return "choose from "
                + String.join(", ", command.getSubcommands().keySet())
                + (LISTED.contains(name) ? "; \"myrctl get %ss\" lists them".formatted(name) : "");
    }
}
