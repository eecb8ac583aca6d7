package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.SecretText;
import dev.myriarch.lib.base.TextException;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.InputFiles;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.remote.Access;
import dev.myriarch.myrctl.remote.ContextFile;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.platform.gen.view.MeView;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Remembers a server and a token for it, after the server has taken the token. */
@Command(
        name = "login",
        description = {
            "Signs in to a server with an API token or --browser, and saves the login as a"
                    + " context.",
            "Reads the token from --token-file, MYRCTL_TOKEN or standard input, in that"
                    + " order; never from an argument, which other users could see.",
            "Exit codes: 0 signed in, 2 usage or other error, 4 token rejected, 5 no response."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class LoginCommand implements Callable<Integer> {

    private final CliContext cli;

    @Parameters(
            index = "0",
            paramLabel = "URL",
            description = "Server URL, such as https://myriarch.example.")
    private String url = "";

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Context name (default: the host name).")
    private @Nullable String name;

    @Option(names = "--token-file", paramLabel = "FILE", description = "File with the token.")
    private @Nullable Path tokenFile;

    @Option(
            names = "--browser",
            description = "Sign in as yourself in a browser on this machine, without a token.")
    private boolean browser;

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description = "CA certificates (PEM) for this server, instead of Java's trust store.")
    private @Nullable Path caFile;

    public LoginCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        Optional<Path> authorities =
                Optional.ofNullable(caFile)
                        .map(file ->
                                InputFiles.requireFile(
                                        cli, file, "--ca-file", "the context keeps its path"));
        URI address = ServerOptions.address(url);
        Secret token =
                browser
                        ? new BrowserLogin(cli)
                                .token(new Access(address, new Secret(""), authorities))
                        : token();
        Access access = new Access(address, token, authorities);
        try (RestClient server = ServerOptions.open(cli, access)) {
            MeView me = server.get(MeView.GET_ME);
            String context = Optional.ofNullable(name).orElse(access.server().getHost());
            ContextFile file = ServerOptions.contexts(cli);
            file.write(file.read().with(context, access));
            cli.out()
                    .println(
                            "signed in to %s as %s (%s), context %s"
                                    .formatted(access.server(), me.name(), me.role(), context));
            return 0;
        }
    }

    private Secret token() {
        if (tokenFile != null) {
            return ServerOptions.tokenOf(cli, tokenFile);
        }
        Secret token =
                cli.variable(ServerOptions.TOKEN)
                        .map(text -> ServerOptions.pasted(ServerOptions.TOKEN, text))
                        .orElseGet(this::typed);
        if (token.reveal().isEmpty()) {
            throw CommandException.trouble(
                    "there is no token on standard input; use --token-file, or sign in"
                            + " with --browser");
        }
        return token;
    }

    private Secret typed() {
        try {
            return SecretText.read(cli.in());
        } catch (TextException e) {
            throw CommandException.trouble("standard input, " + e.located());
        } catch (IOException e) {
            throw CommandException.trouble("standard input cannot be read: " + e);
        }
    }
}
