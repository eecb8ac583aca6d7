package dev.myriarch.myrctl.server;

import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.remote.ContextFile;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the servers that the user signed in to, and chooses one. */
@Command(
        name = "context",
        description = {
            "Lists the servers you have signed in to, or switches to one.",
            "Exit codes: 0 done, 1 there is no such context, 2 usage or other error."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class ContextCommand implements Callable<Integer> {
    private final CliContext cli;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "NAME",
            description = "The context to use from now on.")
    private @Nullable String name;

    @Option(names = "--remove", description = "Removes the context and its token instead.")
    private boolean remove;

    public ContextCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        ContextFile file = ServerOptions.contexts(cli);
        ContextFile.Contexts contexts = file.read();
        if (name == null) {
            contexts.all()
                    .forEach((each, access) ->
                            cli.out()
                                    .println(
                                            "%s %s  %s"
                                                    .formatted(
                                                            each.equals(contexts.current())
                                                                    ? "*"
                                                                    : " ",
                                                            each,
                                                            access.server())));
            return 0;
        }
        String chosen = name;
        if (contexts.find(chosen).isEmpty()) {
            throw CommandException.negative("there is no context \"%s\"".formatted(chosen));
        }
        file.write(
                remove
                        ? contexts.without(chosen)
                        : new ContextFile.Contexts(chosen, contexts.all()));
        return 0;
    }
}
