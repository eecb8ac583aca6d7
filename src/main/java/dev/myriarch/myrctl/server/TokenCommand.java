package dev.myriarch.myrctl.server;

import static dev.myriarch.myrctl.cli.OutputText.plain;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.view.CreatedApiTokenView;
import dev.myriarch.platform.gen.view.EnrollmentTokenListView;
import dev.myriarch.platform.gen.view.EnrollmentTokenView;
import dev.myriarch.platform.gen.view.FleetSummaryListView;
import dev.myriarch.platform.gen.view.TokenRevocationView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** Lists, creates and revokes tokens. */
@Command(
        name = "token",
        description = "Lists, creates, changes and revokes API tokens and enrollment tokens.",
        footer = {"", ActionOptions.EXIT_CODES},
        synopsisSubcommandLabel = "ACTION",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class TokenCommand {
    private static final String ENROLLMENT =
            "Enrollment tokens (for agents) instead of API tokens.";

    private final CliContext cli;

    public TokenCommand(CliContext cli) {
        this.cli = cli;
    }

    @Command(name = "list", description = "Lists tokens, without their secrets.")
    int list(
            @Option(names = "--enrollment", description = ENROLLMENT) boolean enrollment,
            @Mixin ActionOptions options) {
        ResourceTable table = table(enrollment);
        try (RestClient server = options.connect(cli)) {
            Value tokens = server.get(table.operation(), Map.of(), List.of());
            options.print(cli, tokens, () -> table.table(ResourceClient.items(tokens), false));
            return 0;
        }
    }

    @Command(
            name = "create",
            description = {
                "Creates a token and prints it, only this once.",
                "To save it: (umask 077; myrctl token create ci --role viewer >ci.token)"
            })
    int create(
            @Parameters(paramLabel = "NAME", description = "Token name.") String name,
            @Option(names = "--enrollment", description = ENROLLMENT) boolean enrollment,
            @Mixin NewTokenOptions token,
            @Mixin ActionOptions options) {
        try (RestClient server = options.connect(cli)) {
            Operation create =
                    enrollment ? Operation.CREATE_ENROLLMENT_TOKEN : Operation.CREATE_API_TOKEN;
            var body =
                    new Value.Mapping(
                            token.body(
                                    name, enrollment, old -> find(server, old, true, true).id()));
            // Both kinds have these fields.
            var created = new CreatedApiTokenView(server.post(create, Map.of(), body));
            options.print(cli, created, _ -> plain(created.secret()));
            String end = created.token().expiresAt();
            cli.err()
                    .println(
                            "the token won't be shown again; it %s"
                                    .formatted(
                                            end.isEmpty() ? "never expires" : "expires at " + end));
            warnOfUnknownFleets(server, token.fleets());
            return 0;
        }
    }

    /** Only a warning, because a later commit may add the fleet. */
    private void warnOfUnknownFleets(RestClient server, List<String> fleets) {
        Set<String> unknown = new TreeSet<>(fleets);
        unknown.remove("");
        if (unknown.isEmpty()) {
            return;
        }
        try {
            server.get(FleetSummaryListView.LIST_FLEETS)
                    .items()
                    .forEach(each -> unknown.remove(each.fleet().name()));
        } catch (RemoteException _) {
            // The token exists, so the command must not fail.
            cli.err().println("warning: could not check that the token's fleets exist");
            return;
        }
        for (String name : unknown) {
            cli.err()
                    .println(
                            "warning: no fleet is named \"%s\"; --fleet takes an exact name, not a pattern"
                                    .formatted(plain(name)));
        }
    }

    @Command(
            name = "update",
            description =
                    "Changes an enrollment token's fleet limit or successor, or lets it expire.")
    int update(
            @Parameters(paramLabel = "NAME", description = "Token name or ID.") String name,
            @Option(
                            names = "--enrollment",
                            description = "Optional: only enrollment tokens can be changed.")
                    boolean enrollment,
            @Option(
                            names = "--fleet",
                            paramLabel = "FLEET",
                            description =
                                    "The only fleet whose host secrets its hosts may get; \"\" for none.")
                    @Nullable String fleet,
            @Option(
                            names = "--successor",
                            paramLabel = "NAME",
                            description =
                                    "The token to which its hosts may move without a re-enroll; \"\" for none.")
                    @Nullable String successor,
            @Option(
                            names = "--expire",
                            description =
                                    "Lets the token expire now. Hosts with their own credential stay connected; agents that store the token do not.")
                    boolean expire,
            @Mixin ActionOptions options) {
        if (fleet == null && successor == null && !expire) {
            throw CommandException.trouble("token update needs --fleet, --successor or --expire");
        }
        return options.run(
                cli,
                server -> {
                    Map<String, Value> change = new LinkedHashMap<>();
                    if (fleet != null) {
                        change.put("fleet", Value.of(fleet));
                    }
                    if (expire) {
                        change.put("expire", Value.of(true));
                    }
                    if (successor != null) {
                        change.put(
                                "successor",
                                Value.of(
                                        successor.isEmpty()
                                                ? ""
                                                : find(server, successor, true, false).id()));
                    }
                    return server.post(
                            EnrollmentTokenView.UPDATE_ENROLLMENT_TOKEN,
                            Map.of("id", find(server, name, true, true).id()),
                            change);
                },
                token ->
                        "%s %s, which %s"
                                .formatted(
                                        expire ? "expired" : "updated",
                                        plain(token.name()),
                                        dependents(token)));
    }

    private static String dependents(EnrollmentTokenView token) {
        return "has %s and %s"
                .formatted(
                        Plural.of(token.agents(), "agent"),
                        Plural.of(token.hostCredentials(), "host credential"));
    }

    @Command(
            name = "revoke",
            description = {
                "Revokes a token on every replica at once.",
                "An enrollment token ends with its host credentials. An API token ends with the tokens that it created, but disconnects no agent; the output lists what stays valid."
            })
    int revoke(
            @Parameters(paramLabel = "NAME", description = "Token name or ID.") String name,
            @Option(names = "--enrollment", description = ENROLLMENT) boolean enrollment,
            @Option(names = "--dry-run", description = "Only says what depends on it.")
                    boolean dryRun,
            @Option(
                            names = "--keep-enrollment-tokens",
                            description =
                                    "For the planned rotation of an API token: leaves the enrollment tokens that it created unchanged.")
                    boolean keep,
            @Mixin ServerOptions options) {
        if (keep && enrollment) {
            throw CommandException.trouble("--keep-enrollment-tokens is only for API tokens");
        }
        try (RestClient server = options.connect(cli)) {
            // With its ID, a revoked API token can be revoked again, to end what it left.
            EnrollmentTokenView token = find(server, name, enrollment, !enrollment && isId(name));
            String subject = plain(token.name());
            if (!enrollment) {
                ApiTokenRevoker revoker = new ApiTokenRevoker(cli, server, keep);
                TokenRevocationView result = revoker.run(token.id(), dryRun);
                cli.out()
                        .println(
                                dryRun
                                        ? "would revoke " + subject
                                        : revoked(token, "programs can no longer use it"));
                revoker.print(result, dryRun);
                return 0;
            }
            String notice = subject + ", which " + dependents(token);
            if (dryRun) {
                cli.out().println("would revoke " + notice);
                return 0;
            }
            if (token.hostCredentials() > 0) {
                cli.err().println("revoking " + notice);
                cli.err().flush();
            }
            server.delete(Operation.REVOKE_ENROLLMENT_TOKEN, Map.of("id", token.id()));
            cli.out().println(revoked(token, "agents can no longer connect with it"));
            return 0;
        }
    }

    /**
     * An API token has the ID, name and times of this view too.
     *
     * @param orRevoked whether a revoked token counts if no valid one has the name
     */
    public static EnrollmentTokenView find(
            RestClient server, String wanted, boolean enrollment, boolean orRevoked) {
        Value all = server.get(table(enrollment).operation(), Map.of(), List.of());
        List<EnrollmentTokenView> named =
                new EnrollmentTokenListView(all)
                        .items().stream()
                                .filter(each ->
                                        each.id().equals(wanted) || each.name().equals(wanted))
                                .toList();
        // An ID wins, so that no token can shield another by taking its ID as a name.
        List<EnrollmentTokenView> byId =
                named.stream().filter(each -> each.id().equals(wanted)).toList();
        List<EnrollmentTokenView> meant = byId.isEmpty() ? named : byId;
        List<EnrollmentTokenView> valid =
                meant.stream().filter(each -> each.revokedAt().isEmpty()).toList();
        List<EnrollmentTokenView> found = valid.isEmpty() && orRevoked ? meant : valid;
        if (found.size() != 1) {
            throw CommandException.trouble(
                    found.isEmpty()
                            ? "there is no valid token \"%s\"; see myrctl token list"
                                    .formatted(wanted)
                            : "%d tokens have this name; use an ID instead"
                                    .formatted(found.size()));
        }
        return found.getFirst();
    }

    /** Whether the argument is a UUID instead of a name. */
    public static boolean isId(String argument) {
        return argument.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    }

    private static String revoked(EnrollmentTokenView token, String effect) {
        String used = token.lastUsedAt();
        return "revoked %s: %s%s"
                .formatted(
                        plain(token.name()),
                        effect,
                        used.isEmpty() ? "" : " (last used " + used + ")");
    }

    private static ResourceTable table(boolean enrollment) {
        return enrollment ? ResourceTable.ENROLLMENT_TOKENS : ResourceTable.API_TOKENS;
    }
}
