package dev.myriarch.myrctl.server;

import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.mcp.McpSession;
import dev.myriarch.myrctl.mcp.Toolbox;
import dev.myriarch.myrctl.remote.RestClient;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Started by an assistant, and not by people. */
@Command(
        name = "mcp",
        description = {
            "Lets an assistant inspect a server with your permissions. Speaks the Model"
                    + " Context Protocol on standard input and output; assistants start it themselves.",
            "Exit codes: 0 closed by the assistant, 2 usage or other error, 4 not signed in."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class McpCommand implements Callable<Integer> {
    private final CliContext cli;

    @Option(
            names = "--allow-actions",
            description =
                    "Let the assistant also pause and abort rollouts. It can never approve, resume or"
                            + " retry anything.")
    private boolean mayAct;

    @Mixin private final ServerOptions options = new ServerOptions();

    public McpCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() throws IOException {
        try (RestClient server = options.connect(cli)) {
            new McpSession(new Toolbox(server, mayAct), MyrctlVersion.current())
                    .run(cli.in(), cli.out());
            return 0;
        }
    }
}
