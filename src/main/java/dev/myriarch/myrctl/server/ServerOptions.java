package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.SecretText;
import dev.myriarch.lib.base.TextException;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.InputFiles;
import dev.myriarch.myrctl.cli.ProxyVariables;
import dev.myriarch.myrctl.remote.Access;
import dev.myriarch.myrctl.remote.ContextFile;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.remote.ServerProxy;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Which server a command talks to: the one of the environment, as in a pipeline, else that of a
 * context.
 */
public final class ServerOptions {
    static final String TOKEN = "MYRCTL_TOKEN";
    private static final String SERVER = "MYRCTL_SERVER";
    private static final String TOKEN_FILE = "MYRCTL_TOKEN_FILE";
    private static final String CA_FILE = "MYRCTL_CA_FILE";

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description =
                    "The server to use, as named by myrctl login (default: the current"
                            + " context). To skip the login, set MYRCTL_SERVER, MYRCTL_TOKEN or"
                            + " MYRCTL_TOKEN_FILE, and optionally MYRCTL_CA_FILE.")
    private @Nullable String context;

    public RestClient connect(CliContext cli) {
        return open(cli, access(cli));
    }

    static RestClient open(CliContext cli, Access access) {
        if (access.isOpen()) {
            cli.err()
                    .println(
                            "myrctl: sending the token to %s without encryption"
                                    .formatted(access.server()));
        }
        return new RestClient(
                access,
                access.isLoopback()
                        ? Optional.empty()
                        : ProxyVariables.forServer(cli, access.server()).map(ServerProxy::new));
    }

    private Access access(CliContext cli) {
        Optional<String> server = cli.variable(SERVER);
        if (context == null && server.isPresent()) {
            return new Access(
                    address(server.get()),
                    token(cli)
                            .orElseThrow(() ->
                                    CommandException.notPermitted(
                                            "MYRCTL_SERVER is set, but neither MYRCTL_TOKEN"
                                                    + " nor MYRCTL_TOKEN_FILE")),
                    caFile(cli));
        }
        ContextFile.Contexts contexts = contexts(cli).read();
        String name = Optional.ofNullable(context).orElse(contexts.current());
        return contexts.find(name)
                .orElseThrow(() ->
                        CommandException.notPermitted(
                                name.isEmpty()
                                        ? "not signed in to a server; see myrctl login" + " --help"
                                        : "there is no context \"%s\"; see myrctl context"
                                                .formatted(name)));
    }

    /** Authorities that this host trusts besides those of the system. */
    static Optional<Path> caFile(CliContext cli) {
        return cli.variable(CA_FILE).map(file -> InputFiles.onDisk(cli, Path.of(file)));
    }

    static URI address(String text) {
        try {
            return URI.create(text);
        } catch (IllegalArgumentException e) {
            throw CommandException.trouble(
                    "\"%s\" is not a server URL; it must start with https:// or http://"
                            .formatted(text));
        }
    }

    private static Optional<Secret> token(CliContext cli) {
        return cli.variable(TOKEN)
                .map(text -> pasted(TOKEN, text))
                .or(() -> cli.variable(TOKEN_FILE).map(file -> tokenOf(cli, Path.of(file))));
    }

    static Secret pasted(String variable, String value) {
        try {
            return SecretText.read(value);
        } catch (TextException e) {
            throw CommandException.trouble("%s, %s".formatted(variable, e.located()));
        }
    }

    static Secret tokenOf(CliContext cli, Path file) {
        try (InputStream in = InputFiles.open(cli, file)) {
            return SecretText.read(in);
        } catch (TextException e) {
            throw CommandException.trouble("%s, %s".formatted(InputFiles.named(file), e.located()));
        } catch (IOException e) {
            throw CommandException.trouble("the token cannot be read: " + e);
        }
    }

    static ContextFile contexts(CliContext cli) {
        Path file =
                cli.variable("MYRCTL_CONTEXTS")
                        .map(Path::of)
                        .orElseGet(() ->
                                cli.variable("XDG_CONFIG_HOME")
                                        .map(Path::of)
                                        .orElseGet(() ->
                                                Path.of(
                                                        cli.variable("HOME").orElse("."),
                                                        ".config"))
                                        .resolve("myriarch/contexts.json"));
        return new ContextFile(cli.resolve(file));
    }
}
