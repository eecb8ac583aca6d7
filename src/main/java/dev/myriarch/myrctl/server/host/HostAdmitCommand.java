package dev.myriarch.myrctl.server.host;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.ConfirmationPrompt;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.server.ActionOptions;
import dev.myriarch.myrctl.server.ReasonOption;
import dev.myriarch.myrctl.server.TokenCommand;
import dev.myriarch.myrctl.view.Terms;
import dev.myriarch.platform.gen.view.ActionAcceptedView;
import dev.myriarch.platform.gen.view.EnrollmentTokenListView;
import dev.myriarch.platform.gen.view.EnrollmentTokenView;
import dev.myriarch.platform.gen.view.RefusedHostView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code myrctl host admit}. It sends the IDs that it showed, so a later peer is never included.
 */
final class HostAdmitCommand {
    private static final int IDS_PER_REQUEST = 200;

    @Parameters(
            paramLabel = "ID",
            description =
                    "From myrctl host refused, or the name or ID of a restored enrollment token.")
    private List<String> ids = new ArrayList<>();

    @Option(names = "--all", description = "Instead of IDs: every host that is listed as ready.")
    private boolean all;

    @Option(
            names = "--token",
            paramLabel = "NAME",
            description =
                    "For hosts that the backup lacks: the enrollment token whose labels and fleet limit they get.")
    private @Nullable String token;

    @Option(
            names = "--as-token",
            description =
                    "Makes an unknown credential an enrollment token, the successor of --token.")
    private boolean asToken;

    @Mixin private final ReasonOption reason = new ReasonOption();
    @Mixin private final ConfirmationPrompt confirmation = new ConfirmationPrompt();
    @Mixin private final ActionOptions options = new ActionOptions();

    int run(CliContext cli) {
        if (all != ids.isEmpty()) {
            throw CommandException.trouble("give either IDs from myrctl host refused, or --all");
        }
        if (all && (token != null || asToken)) {
            throw CommandException.trouble("--token and --as-token need IDs instead of --all");
        }
        try (RestClient server = options.connect(cli)) {
            Map<String, Value> body = reason.body();
            body.put("asToken", Value.of(asToken));
            if (token != null) {
                body.put("token", Value.of(TokenCommand.find(server, token, true, asToken).id()));
            }
            ids =
                    ids.stream()
                            .map(each ->
                                    TokenCommand.isId(each)
                                            ? each
                                            : restoredToken(cli, server, each))
                            .toList();
            List<String> chosen = choose(cli, RefusedHostTable.read(server));
            if (chosen.isEmpty()) {
                throw CommandException.negative(
                        "no refused host is ready; see myrctl host refused");
            }
            confirmation.ask(
                    cli,
                    "Admit %s, with access to configurations and host secrets"
                            .formatted(Plural.of(chosen.size(), "credential")));
            for (List<String> batch :
                    chosen.stream().gather(Gatherers.windowFixed(IDS_PER_REQUEST)).toList()) {
                body.put("ids", Value.ofTexts(batch));
                ActionAcceptedView result =
                        server.post(ActionAcceptedView.ADMIT_HOSTS, Map.of(), body);
                options.printNext(cli, result.raw(), () -> ActionOptions.message(result));
            }
            return 0;
        }
    }

    /**
     * The ID of the enrollment token of this name that awaits admission. Hosts are never looked up
     * by name, because a refused peer can claim any name.
     */
    private static String restoredToken(CliContext cli, RestClient server, String name) {
        List<EnrollmentTokenView> found =
                server.get(EnrollmentTokenListView.LIST_ENROLLMENT_TOKENS).items().stream()
                        .filter(each -> each.name().equals(name))
                        .filter(each -> each.awaitsAdmission())
                        .toList();
        if (found.size() != 1) {
            throw CommandException.trouble(
                    "%s enrollment token named \"%s\" awaits admission; give an ID from myrctl host refused, or from myrctl token list --enrollment"
                            .formatted(found.isEmpty() ? "no" : "more than one", name));
        }
        cli.err()
                .println(
                        OutputText.plain(
                                "enrollment token %s: %s"
                                        .formatted(name, Terms.tokenNotesOf(found.getFirst()))));
        return found.getFirst().id();
    }

    /** Prints them with the prompt, so that the output is only the result. */
    private List<String> choose(CliContext cli, List<RefusedHostView> refused) {
        Set<String> named = Set.copyOf(ids);
        List<RefusedHostView> shown =
                refused.stream()
                        .filter(each ->
                                all ? each.admission().equals("ready") : named.contains(each.id()))
                        .toList();
        if (!shown.isEmpty()) {
            cli.err().print(RefusedHostTable.text(shown));
        }
        if (all && shown.size() < refused.size()) {
            cli.err()
                    .println(
                            "left out: "
                                    + Plural.of(refused.size() - shown.size(), "refused credential")
                                    + "; myrctl host refused says why. Admit a host that was installed after the backup with its ID and --token");
        }
        cli.err().flush();
        return all ? shown.stream().map(each -> each.id()).toList() : ids;
    }
}
