package dev.myriarch.myrctl;

import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.cli.CliContext;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Tells {@code import inventory FILE} from {@code import CONFIG...}, whose files may be named
 * {@code inventory}. picocli cannot: it takes that word for the action anywhere, and requires a
 * CONFIG even then.
 */
final class ImportSyntax {
    private static final String ACTION = "inventory";
    private static final List<String> HELP = List.of("-h", "--help");

    private ImportSyntax() {}

    /**
     * Removes the form that the arguments do not use.
     *
     * @param args start with {@code import}
     */
    static void choose(CliContext cli, CommandLine command, List<String> args) {
        boolean wantsHelp = args.stream().anyMatch(HELP::contains);
        CommandSpec spec = command.getCommandSpec();
        if (args.indexOf(ACTION) == 1
                && (wantsHelp || !isCollectorConfiguration(cli.resolve(Path.of(ACTION))))) {
            List.copyOf(spec.positionalParameters()).forEach(spec::remove);
        } else if (!wantsHelp) {
            spec.removeSubcommand(ACTION);
        }
    }

    /** Ansible inventories are often named {@code inventory} too, so the content decides. */
    private static boolean isCollectorConfiguration(Path file) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return YamlReader.read(
                            in.readNBytes(YamlLimits.defaults().maximumBytes() + 1),
                            YamlLimits.defaults())
                    .stream()
                    .map(YamlNode::toValue)
                    .anyMatch(document ->
                            Stream.of("receivers", "exporters", "kind", "config")
                                            .anyMatch(document.entriesOrEmpty()::containsKey)
                                    || document.at("service")
                                            .entriesOrEmpty()
                                            .containsKey("pipelines"));
        } catch (IOException | YamlException _) {
            return false;
        }
    }
}
