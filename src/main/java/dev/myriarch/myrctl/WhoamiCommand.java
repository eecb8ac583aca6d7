package dev.myriarch.myrctl;

import dev.myriarch.base.Value;
import dev.myriarch.gen.Operation;
import dev.myriarch.myrctl.remote.Fields;
import dev.myriarch.myrctl.remote.Server;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Says who the server takes the user for. */
@Command(
        name = "whoami",
        description = {
            "Shows who you are signed in as, and your permissions.",
            "Exit codes: 0 signed in, 2 usage or other error, 4 not signed in, 5 no answer."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
final class WhoamiCommand implements Callable<Integer> {
    private final Surroundings surroundings;

    @Mixin private final ServerOptions options = new ServerOptions();
    @Mixin private final AnswerOption answer = new AnswerOption();

    WhoamiCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    @Override
    public Integer call() {
        boolean json = answer.isJson("text");
        try (Server server = options.connect(surroundings)) {
            Value me = server.get(Operation.GET_ME, Map.of(), List.of());
            surroundings
                    .out()
                    .println(
                            json
                                    ? Answers.json(me)
                                    : "%s (%s): %s"
                                            .formatted(
                                                    Fields.text(me, "name"),
                                                    Fields.text(me, "role"),
                                                    String.join(
                                                            ", ",
                                                            Fields.list(me, "permissions").stream()
                                                                    .map(Answers::shown)
                                                                    .toList())));
            return 0;
        }
    }
}
