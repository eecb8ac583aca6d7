package dev.myriarch.released;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Adds the commands of a program to a snapshot, with their flags, arguments and exit codes. */
record CommandExtractor(Snapshot snapshot) {
    private static final String EXIT_CODES = "Exit codes:";
    private static final Pattern EXIT_CODE = Pattern.compile(" (\\d{1,2}) \\p{L}");
    private static final Set<Class<?>> INTEGERS =
            Set.of(int.class, Integer.class, long.class, Long.class);

    void extract(CommandLine program) {
        CommandSpec spec = program.getCommandSpec();
        String name = "command " + spec.name();
        addCommand(name, spec);
        addExitCode(name, spec.exitCodeOnSuccess());
        addExitCode(name, spec.exitCodeOnExecutionException());
        addExitCode(name, spec.exitCodeOnInvalidInput());
    }

    void addExitCode(String command, Object code) {
        snapshot.add(command + " exit code " + code);
    }

    private void addCommand(String name, CommandSpec command) {
        if (command.usageMessage().hidden()) {
            return;
        }
        snapshot.add(name);
        for (OptionSpec option :
                command.options().stream().filter(each -> !each.hidden()).toList()) {
            for (String flag : option.names()) {
                snapshot.add(name + " " + flag, attributes(option));
                if (option.negatable()) {
                    String negated =
                            command.negatableOptionTransformer().makeNegative(flag, command);
                    snapshot.add(name + " " + negated, attributes(option));
                }
            }
        }
        command.positionalParameters().stream()
                .filter(argument -> !argument.hidden())
                .forEach(argument ->
                        snapshot.add(
                                name + " argument " + argument.index().min(),
                                attributes(argument)));
        addDeclaredExitCodes(name, command.usageMessage());
        command.subcommands()
                .forEach((word, subcommand) ->
                        addCommand(name + " " + word, subcommand.getCommandSpec()));
    }

    private void addDeclaredExitCodes(String name, UsageMessageSpec usage) {
        usage.exitCodeList().keySet().forEach(code -> addExitCode(name, code));
        for (String[] lines : List.of(usage.description(), usage.footer())) {
            String text = String.join(" ", lines);
            if (text.contains(EXIT_CODES)) {
                EXIT_CODE
                        .matcher(text.substring(text.indexOf(EXIT_CODES)))
                        .results()
                        .forEach(code -> addExitCode(name, code.group(1)));
            }
        }
    }

    private static Map<String, String> attributes(ArgSpec argument) {
        // An argument of a group is required only when its group is used.
        boolean required =
                argument.required()
                        && (argument.group() == null
                                || (!argument.group().exclusive()
                                        && argument.group().multiplicity().min() > 0));
        Map<String, String> attributes = Direction.INPUT.attributes(required);
        List<String> types = new ArrayList<>();
        if (argument.isOption() && argument.arity().min() == 0) {
            types.add("flag");
        }
        Class<?> valueType = argument.auxiliaryTypes()[0];
        if (argument.arity().max() > 0) {
            types.add(INTEGERS.contains(valueType) ? "integer" : "text");
        }
        attributes.put("type", SchemaDocument.set(types));
        if (valueType.isEnum()) {
            attributes.put("enum", SchemaDocument.set(List.of(valueType.getEnumConstants())));
        }
        if (argument.isMultiValue()) {
            attributes.put("repeatable", "true");
        }
        Object fallback =
                argument.defaultValue() == null ? argument.initialValue() : argument.defaultValue();
        if (fallback != null && !required) {
            attributes.put(Snapshot.DEFAULT, fallback.toString());
        }
        return attributes;
    }
}
