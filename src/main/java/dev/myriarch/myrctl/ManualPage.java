package dev.myriarch.myrctl;

import dev.myriarch.myrctl.cli.CliContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The page of one command for {@code man}, in its language (man(7)). */
final class ManualPage {
    private final StringBuilder page = new StringBuilder();

    private ManualPage() {}

    /** Writes all pages into the directory {@code args[0]}, so that packaging starts one JVM. */
    public static void main(String[] args) throws IOException {
        Path directory = Path.of(args[0]);
        CommandLine whole = Myrctl.whole(CliContext.ofProcess());
        Files.writeString(directory.resolve("myrctl.1"), of(whole));
        for (Map.Entry<String, CommandLine> command : whole.getSubcommands().entrySet()) {
            Files.writeString(
                    directory.resolve("myrctl-" + command.getKey() + ".1"), of(command.getValue()));
        }
    }

    static String of(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        String name = spec.qualifiedName("-");
        List<String> description = List.of(spec.usageMessage().description());
        ManualPage manual = new ManualPage();
        manual.macro(".TH " + name.toUpperCase(Locale.ROOT) + " 1");
        manual.section("NAME");
        manual.text(name + " - " + description.getFirst());
        manual.section("SYNOPSIS");
        manual.text(command.getHelp().synopsis(0).strip());
        manual.section("DESCRIPTION");
        manual.paragraphs(description);
        manual.arguments(spec, manual::section);
        if (command.getParent() == null) {
            manual.commands(command);
        } else if (!command.getSubcommands().isEmpty()) {
            manual.actions(command);
        }
        manual.paragraphs(List.of(spec.usageMessage().footer()));
        return manual.page.toString();
    }

    private void arguments(CommandSpec spec, Consumer<String> heading) {
        if (!spec.positionalParameters().isEmpty()) {
            heading.accept("ARGUMENTS");
            for (PositionalParamSpec parameter : spec.positionalParameters()) {
                entry(parameter.paramLabel(), parameter);
            }
        }
        heading.accept("OPTIONS");
        for (OptionSpec option : spec.options()) {
            if (!option.hidden()) {
                String names = String.join(", ", option.names());
                entry(
                        option.arity().max() == 0 ? names : names + " " + option.paramLabel(),
                        option);
            }
        }
    }

    private void commands(CommandLine command) {
        section("COMMANDS");
        command.getSubcommands()
                .forEach((name, each) -> {
                    macro(".TP");
                    text(name);
                    text(each.getCommandSpec().usageMessage().description()[0]);
                });
    }

    /** Actions have no pages of their own. */
    private void actions(CommandLine command) {
        section("ACTIONS");
        for (CommandLine action : new LinkedHashSet<>(command.getSubcommands().values())) {
            CommandSpec spec = action.getCommandSpec();
            macro(".SS " + String.join(", ", spec.names()));
            text(action.getHelp().synopsis(0).strip());
            paragraphs(List.of(spec.usageMessage().description()));
            arguments(spec, _ -> {});
        }
    }

    private void entry(String head, ArgSpec argument) {
        macro(".TP");
        text(head);
        text(String.join(" ", argument.description()));
    }

    private void section(String name) {
        macro(".SH " + name);
    }

    private void paragraphs(List<String> texts) {
        for (String text : texts) {
            if (!text.isBlank()) {
                macro(".PP");
                text(text);
            }
        }
    }

    private void macro(String line) {
        page.append(line).append('\n');
    }

    /** Never begins like a macro, and nothing in it is one. */
    private void text(String text) {
        String line = text.replace("\\", "\\e").replace("-", "\\-").replaceAll("\\s+", " ");
        page.append("\\&").append(line).append('\n');
    }
}
