package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.platform.gen.view.DependentEnrollmentTokenView;
import dev.myriarch.platform.gen.view.TokenChangesView;
import dev.myriarch.platform.gen.view.TokenRevocationView;
import java.util.List;
import java.util.Map;

/** Revokes an API token, and prints what ended with it and what an administrator has to decide. */
record ApiTokenRevoker(CliContext cli, RestClient server, boolean keepEnrollmentTokens) {
    TokenRevocationView run(String id, boolean dryRun) {
        Map<String, String> path = Map.of("id", id);
        String keep = "keepEnrollmentTokens";
        return dryRun
                ? server.get(
                        TokenRevocationView.PREVIEW_TOKEN_REVOCATION,
                        path,
                        List.of(
                                new RestClient.Parameter(
                                        keep, String.valueOf(keepEnrollmentTokens))))
                : server.post(
                        TokenRevocationView.APPLY_TOKEN_REVOCATION,
                        path,
                        Map.of(keep, Value.of(keepEnrollmentTokens)));
    }

    void print(TokenRevocationView revocation, boolean dryRun) {
        for (String name : revocation.apiTokens()) {
            line("%s API token %s".formatted(dryRun ? "would revoke" : "revoked", name));
        }
        revocation.enrollmentTokens().forEach(each -> printEnrollmentToken(each, dryRun));
        for (TokenChangesView change : revocation.changes()) {
            line(
                    "not undone: %s, %s until %s; see the audit log for actor %s"
                            .formatted(
                                    change.action(),
                                    Plural.of(change.count(), "time"),
                                    change.lastAt(),
                                    change.actor()));
        }
        if (revocation.truncated()) {
            line("this list is incomplete; the revocation also covers the other tokens");
        }
    }

    private void printEnrollmentToken(DependentEnrollmentTokenView token, boolean dryRun) {
        String verb =
                switch (token.effect()) {
                    case "revoke" -> dryRun ? "would revoke" : "revoked";
                    case "expire" -> dryRun ? "would expire" : "expired";
                    default -> dryRun ? "would keep" : "kept";
                };
        line("%s enrollment token %s".formatted(verb, token.name()));
        if (token.effect().equals("revoke")) {
            return;
        }
        line(
                "  still valid: %s%s%s"
                        .formatted(
                                token.effect().equals("expire")
                                        ? ""
                                        : "the token, used directly by %s, and "
                                                .formatted(
                                                        Plural.of(token.sharingAgents(), "agent")),
                                Plural.of(token.hostCredentials(), "host credential"),
                                token.fleet().isEmpty()
                                        ? ""
                                        : ", with access to the secrets of fleet "
                                                + token.fleet()));
        if (!keepEnrollmentTokens) {
            // By ID, because the name is untrusted input from the API token's user.
            line(
                    "  to lock them all out: myrctl token revoke %s --enrollment"
                            .formatted(token.id()));
        }
    }

    private void line(String text) {
        cli.out().println(OutputText.plain(text.replace('\n', ' ')));
    }
}
