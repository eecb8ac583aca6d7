package dev.myriarch.myrctl.server;

import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.FormatOption;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.platform.gen.view.MeView;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Says who the server takes the user for. */
@Command(
        name = "whoami",
        description = {
            "Shows who you are signed in as, and your permissions.",
            "Exit codes: 0 signed in, 2 usage or other error, 4 not signed in, 5 no response."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class WhoamiCommand implements Callable<Integer> {
    private final CliContext cli;

    @Mixin private final ServerOptions options = new ServerOptions();
    @Mixin private final FormatOption outputFormat = new FormatOption();

    public WhoamiCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        boolean json = outputFormat.isJson("text");
        try (RestClient server = options.connect(cli)) {
            MeView me = server.get(MeView.GET_ME);
            cli.out()
                    .println(
                            json
                                    ? OutputText.json(me.raw())
                                    : "%s (%s): %s"
                                            .formatted(
                                                    me.name(),
                                                    me.role(),
                                                    OutputText.plain(
                                                            String.join(", ", me.permissions()))));
            return 0;
        }
    }
}
