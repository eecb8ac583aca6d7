package dev.myriarch.app.setup;

import static java.util.Map.entry;

import java.util.Map;
import java.util.regex.Pattern;

/** Rewrites a message that names options for a user who answers questions instead. Pure. */
final class QuestionNames {
    private static final Pattern OPTION = Pattern.compile("(pass )?(--[a-z][a-z-]*)");

    /** How each option's question starts. */
    private static final Map<String, String> QUESTIONS =
            Map.ofEntries(
                    entry("--url", "URL of this server"),
                    entry("--listen", "Address to listen on"),
                    entry("--metrics-port", "Port for metrics"),
                    entry("--cert-file", "Certificate file"),
                    entry("--key-file", "Key file"),
                    entry("--ca-file", "Certificate file of its private CA"),
                    entry("--repo", "Git repository"),
                    entry("--branch", "Branch"),
                    entry("--path", "Directory in the repository"),
                    entry("--git-token-file", "Read-only token"),
                    entry("--git-username", "User of the token"),
                    entry("--git-ca-file", "Certificate file of the Git server's private CA"),
                    entry("--git-ssh-key-file", "File with a read-only deploy key"),
                    entry("--git-known-hosts-file", "known_hosts file"),
                    entry("--allow-cidr", "Private networks"),
                    entry("--mirror", "URL of a release mirror"),
                    entry("--mirror-ca-file", "Certificate file of the mirror's private CA"),
                    entry("--trusted-root", "Copy of the mirror's sigstore/trusted_root.json"),
                    entry("--gateway-token-file", "Bearer token"),
                    entry("--create-database", "Create the database"),
                    entry("--dsn-file", "Connection string"));

    private QuestionNames() {}

    static String insteadOfOptions(String message) {
        return OPTION.matcher(message)
                .replaceAll(option -> {
                    String question = QUESTIONS.get(option.group(2));
                    return question == null
                            ? option.group()
                            : (option.group(1) == null ? "\"" : "answer \"") + question + "\"";
                });
    }
}
