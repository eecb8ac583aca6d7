package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FormatOption;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.platform.gen.Operation;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists, makes and revokes tokens. */
@Command(
        name = "token",
        description = {
            "Lists, creates and revokes API tokens and enrollment tokens.",
            "Actions: list, create, revoke. A new token is shown only once, so save it:"
                    + " (umask 077; myrctl token create ci --role viewer >ci.token)",
            "Exit codes: 0 done, 1 refused by the server, 2 usage or other error, 4 not"
                    + " signed in or not permitted, 5 no answer."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class TokenCommand implements Callable<Integer> {
    private final CliContext cli;

    @Parameters(index = "0", paramLabel = "ACTION", description = "list, create or revoke.")
    private String action = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "Token name; revoke also takes an ID.")
    private @Nullable String name;

    @Option(
            names = "--enrollment",
            description = "Enrollment tokens (for agents) instead of API tokens.")
    private boolean enrollment;

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            description = "API token role: viewer, operator or admin.")
    private @Nullable String role;

    @Option(
            names = "--fleet",
            paramLabel = "FLEET",
            description =
                    "Limits a viewer or operator to this fleet and hides the others;"
                            + " repeatable.")
    private List<String> fleets = List.of();

    @Option(
            names = "--read-all",
            description = "With --fleet: adds read-only access to the other fleets.")
    private boolean readAll;

    @Option(
            names = "--ttl",
            paramLabel = "DURATION",
            description = "Token lifetime, such as 720h (default: the longest the server allows).")
    private @Nullable String ttl;

    @Option(
            names = "--label",
            paramLabel = "KEY=VALUE",
            description = "Label for agents that enroll with the token; repeatable.")
    private Map<String, String> labels = new LinkedHashMap<>();

    @Option(
            names = "--multiplex",
            description = "For gateways: lets one connection carry many agents.")
    private boolean multiplex;

    @Mixin private final ServerOptions options = new ServerOptions();
    @Mixin private final FormatOption outputFormat = new FormatOption();

    public TokenCommand(CliContext cli) {
        this.cli = cli;
    }

    private ResourceTable resourceTable() {
        return enrollment ? ResourceTable.ENROLLMENT_TOKENS : ResourceTable.API_TOKENS;
    }

    @Override
    public Integer call() {
        boolean json = outputFormat.isJson("text");
        try (RestClient server = options.connect(cli)) {
            switch (action) {
                case "list" -> list(server, json);
                case "create" -> create(server, json);
                case "revoke" -> revoke(server);
                default ->
                        throw CommandException.trouble(
                                "there is no action \"%s\"; choose from list, create, revoke"
                                        .formatted(action));
            }
            return 0;
        }
    }

    private void list(RestClient server, boolean json) {
        Value tokens = server.get(resourceTable().operation(), Map.of(), List.of());
        cli.out()
                .print(
                        json
                                ? OutputText.json(tokens) + "\n"
                                : resourceTable()
                                        .table(ResponseFields.list(tokens, "items"), false));
    }

    private void create(RestClient server, boolean json) {
        Value created =
                server.post(
                        enrollment ? Operation.CREATE_ENROLLMENT_TOKEN : Operation.CREATE_API_TOKEN,
                        Map.of(),
                        new Value.Mapping(wish()));
        cli.out()
                .println(
                        json
                                ? OutputText.json(created)
                                : OutputText.plain(ResponseFields.text(created, "secret")));
        String end = ResponseFields.text(created, "token.expiresAt");
        cli.err()
                .println(
                        "the token won't be shown again; it %s"
                                .formatted(end.isEmpty() ? "never expires" : "expires at " + end));
    }

    private Map<String, Value> wish() {
        Map<String, Value> wish = new LinkedHashMap<>();
        wish.put("name", Value.of(needed()));
        if (ttl != null) {
            Instant end = InstantSource.system().instant().plus(RolloutCommand.duration(ttl));
            wish.put("expiresAt", Value.of(end.toString()));
        }
        if (enrollment) {
            refuse(role != null || !fleets.isEmpty(), "--role and --fleet are for API tokens");
            wish.put("labels", Value.ofTexts(labels));
            wish.put("multiplex", Value.of(multiplex));
            return wish;
        }
        refuse(!labels.isEmpty() || multiplex, "--label and --multiplex need --enrollment");
        refuse(role == null, "--role is required: viewer, operator or admin");
        wish.put("role", Value.of(String.valueOf(role)));
        refuse(readAll && fleets.isEmpty(), "--read-all needs --fleet");
        if (!fleets.isEmpty()) {
            wish.put(
                    "fleets",
                    new Value.Mapping(Map.of(readAll ? "changes" : "sees", Value.ofTexts(fleets))));
        }
        return wish;
    }

    private static void refuse(boolean wrong, String message) {
        if (wrong) {
            throw CommandException.trouble(message);
        }
    }

    private void revoke(RestClient server) {
        String wanted = needed();
        List<Value> found =
                ResponseFields.list(
                                server.get(resourceTable().operation(), Map.of(), List.of()),
                                "items")
                        .stream()
                        .filter(each -> ResponseFields.text(each, "revokedAt").isEmpty())
                        .filter(each ->
                                ResponseFields.text(each, "id").equals(wanted)
                                        || ResponseFields.text(each, "name").equals(wanted))
                        .toList();
        if (found.size() != 1) {
            throw CommandException.trouble(
                    found.isEmpty()
                            ? "there is no valid token \"%s\"; see myrctl token list"
                                    .formatted(wanted)
                            : "%d tokens have this name; use an ID instead"
                                    .formatted(found.size()));
        }
        Value token = found.getFirst();
        server.delete(
                enrollment ? Operation.REVOKE_ENROLLMENT_TOKEN : Operation.REVOKE_API_TOKEN,
                Map.of("id", ResponseFields.text(token, "id")));
        String used = ResponseFields.text(token, "lastUsedAt");
        cli.out()
                .println(
                        "revoked %s: %s%s"
                                .formatted(
                                        OutputText.plain(ResponseFields.text(token, "name")),
                                        enrollment
                                                ? "agents can no longer connect with it"
                                                : "programs can no longer use it",
                                        used.isEmpty() ? "" : " (last used " + used + ")"));
    }

    private String needed() {
        if (name == null) {
            throw CommandException.trouble("token %s needs a token name".formatted(action));
        }
        return name;
    }
}
