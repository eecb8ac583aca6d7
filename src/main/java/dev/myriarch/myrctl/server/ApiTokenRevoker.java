package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.platform.gen.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Revokes an API token, and prints what ended with it and what an administrator has to decide. */
record ApiTokenRevoker(CliContext cli, RestClient server, boolean keepEnrollmentTokens) {
    /** Empty if the server is of an earlier release. */
    Optional<Value> run(String id, boolean dryRun) {
        Map<String, String> path = Map.of("id", id);
        String keep = "keepEnrollmentTokens";
        try {
            return Optional.of(
                    dryRun
                            ? server.get(
                                    Operation.PREVIEW_TOKEN_REVOCATION,
                                    path,
                                    List.of(
                                            new RestClient.Parameter(
                                                    keep, String.valueOf(keepEnrollmentTokens))))
                            : server.post(
                                    Operation.APPLY_TOKEN_REVOCATION,
                                    path,
                                    new Value.Mapping(
                                            Map.of(keep, Value.of(keepEnrollmentTokens)))));
        } catch (RemoteException e) {
            if (e.status() != 404) {
                throw e;
            }
        }
        if (!dryRun) {
            server.delete(Operation.REVOKE_API_TOKEN, path);
        }
        cli.err()
                .println(
                        "warning: this server does not end the enrollment tokens that an API token created; see BY in myrctl get enrollment-tokens -o wide");
        return Optional.empty();
    }

    void print(Value revocation, boolean dryRun) {
        for (Value name : ResponseFields.list(revocation, "apiTokens")) {
            if (name instanceof Value.Text(String text)) {
                line("%s API token %s".formatted(dryRun ? "would revoke" : "revoked", text));
            }
        }
        ResponseFields.list(revocation, "enrollmentTokens")
                .forEach(each -> printEnrollmentToken(each, dryRun));
        for (Value change : ResponseFields.list(revocation, "changes")) {
            line(
                    "not undone: %s, %s until %s; see the audit log for actor %s"
                            .formatted(
                                    ResponseFields.text(change, "action"),
                                    Plural.of(number(change, "count"), "time"),
                                    ResponseFields.text(change, "lastAt"),
                                    ResponseFields.text(change, "actor")));
        }
        if (ResponseFields.text(revocation, "truncated").equals("true")) {
            line("this list is incomplete; the revocation also covers the other tokens");
        }
    }

    private void printEnrollmentToken(Value token, boolean dryRun) {
        String effect = ResponseFields.text(token, "effect");
        String verb =
                switch (effect) {
                    case "revoke" -> dryRun ? "would revoke" : "revoked";
                    case "expire" -> dryRun ? "would expire" : "expired";
                    default -> dryRun ? "would keep" : "kept";
                };
        line("%s enrollment token %s".formatted(verb, ResponseFields.text(token, "name")));
        if (effect.equals("revoke")) {
            return;
        }
        String fleet = ResponseFields.text(token, "fleet");
        line(
                "  still valid: %s%s%s"
                        .formatted(
                                effect.equals("expire")
                                        ? ""
                                        : "the token, used directly by %s, and "
                                                .formatted(
                                                        Plural.of(
                                                                number(token, "sharingAgents"),
                                                                "agent")),
                                Plural.of(number(token, "hostCredentials"), "host credential"),
                                fleet.isEmpty()
                                        ? ""
                                        : ", with access to the secrets of fleet " + fleet));
        if (!keepEnrollmentTokens) {
            // By ID, because the name is untrusted input from the API token's user.
            line(
                    "  to lock them all out: myrctl token revoke %s --enrollment"
                            .formatted(ResponseFields.text(token, "id")));
        }
    }

    private static int number(Value item, String field) {
        return Integer.parseInt(ResponseFields.text(item, field));
    }

    private void line(String text) {
        cli.out().println(OutputText.plain(text.replace('\n', ' ')));
    }
}
