package dev.myriarch.app.setup;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.fleet.gitops.git.GitSettings;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.http.tls.CaBundle;
import dev.myriarch.lib.settings.SecretFile;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Asks for the Git repository and its credentials, and lets {@link RepositoryProbe} test them. */
final class RepositorySetup {
    @Option(
            names = "--repo",
            paramLabel = "URL",
            description =
                    "Git repository: https://..., ssh://... or git@host:path. It may be empty.")
    private @Nullable String url;

    @Option(names = "--branch", paramLabel = "NAME", description = "Its branch (default: main).")
    private @Nullable String branch;

    @Option(
            names = "--path",
            paramLabel = "DIR",
            description = "Its directory with the fleets; . for the root (default: gitops).")
    private @Nullable String path;

    @Option(
            names = "--git-token-file",
            paramLabel = "FILE",
            description = "Read-only token, for https.")
    private @Nullable Path tokenFile;

    @Option(
            names = "--git-username",
            paramLabel = "NAME",
            description = "The token's user, if the Git server needs one.")
    private @Nullable String username;

    @Option(
            names = "--git-ca-file",
            paramLabel = "FILE",
            description = "The Git server's CA, unless this machine trusts it.")
    private @Nullable String caFile;

    @Option(
            names = "--git-ssh-key-file",
            paramLabel = "FILE",
            description = "Read-only deploy key, for ssh.")
    private @Nullable String sshKeyFile;

    @Option(
            names = "--git-known-hosts-file",
            paramLabel = "FILE",
            description = "The Git server's host keys, for ssh.")
    private @Nullable String knownHostsFile;

    @Option(
            names = "--allow-cidr",
            paramLabel = "CIDR,...",
            description = "Private networks that the server may call, such as the Git server's.")
    private @Nullable String networks;

    @Option(
            names = "--proxy",
            paramLabel = "URL",
            description = "HTTP proxy for the server's calls to other networks.")
    private String proxy = "";

    /**
     * @param path empty for the root
     */
    record Remote(
            String url,
            String branch,
            String path,
            String username,
            List<String> networks,
            String proxy,
            Map<SetupFile, Secret> files) {
        Remote allowing(String cidrs) {
            return new Remote(
                    url, branch, path, username, List.of(cidrs.split("[,\\s]+")), proxy, files);
        }
    }

    boolean isGiven() {
        return url != null;
    }

    Remote run(SetupDialog dialog, SettingsDirectory directory) {
        String address =
                dialog.required("Git repository", url, "", "pass --repo with its clone URL");
        if (!address.matches("(https://|ssh://|[\\w.-]+@[\\w.-]+:)[^?#\\s]+")) {
            throw new StartupException(
                    "use its clone URL: https://..., ssh://... or git@host:path");
        }
        String name = dialog.text("Branch", branch, "main");
        String folder =
                dialog.text("Directory in the repository", path, "gitops")
                        .replaceFirst("^\\.(/|$)", "");
        GitSettings.Access access =
                address.startsWith("https://") ? httpsAccess(dialog) : sshAccess(dialog);
        Remote remote =
                new Remote(
                        address, name, folder, access.username(), List.of(), proxy, files(access));
        directory.requireNoConflict(remote.files());

        String blocked = new RepositoryProbe(remote, directory, dialog).blockedNetworks();
        if (networks != null || !blocked.isEmpty()) {
            remote =
                    remote.allowing(
                            dialog.required(
                                    "Private networks that the server may call for Git",
                                    networks,
                                    blocked,
                                    "the Git server's address is not public: to let the server call it, pass --allow-cidr "
                                            + blocked));
        }
        new RepositoryProbe(remote, directory, dialog).fetch(access);
        return remote;
    }

    /** Few Git servers need a user or a CA, so init asks for them only after a failure. */
    private GitSettings.Access httpsAccess(SetupDialog dialog) {
        Optional<Secret> token =
                dialog.secret(
                        "Read-only token, if the repository needs one",
                        "--git-token-file",
                        tokenFile);
        Optional<String> user = dialog.optionalOnRetry("User of the token", username);
        Optional<String> ca =
                dialog.optionalOnRetry("Certificate file of the Git server's private CA", caFile);
        return new GitSettings.Access(
                user.orElse(""),
                token.map(secret -> () -> secret),
                Optional.empty(),
                Optional.empty(),
                ca.map(dialog::path));
    }

    private GitSettings.Access sshAccess(SetupDialog dialog) {
        String missing = "ssh needs --git-ssh-key-file and --git-known-hosts-file";
        Path key =
                dialog.path(
                        dialog.required(
                                "File with a read-only deploy key", sshKeyFile, "", missing));
        Path hosts =
                dialog.path(
                        dialog.required(
                                "known_hosts file with the Git server's key",
                                knownHostsFile,
                                "",
                                missing));
        return new GitSettings.Access(
                "", Optional.empty(), Optional.of(key), Optional.of(hosts), Optional.empty());
    }

    private static Map<SetupFile, Secret> files(GitSettings.Access access) {
        Map<SetupFile, Secret> files = new EnumMap<>(SetupFile.class);
        access.token().ifPresent(token -> files.put(SetupFile.GIT_TOKEN, token.get()));
        access.caFile()
                .ifPresent(
                        file -> files.put(SetupFile.GIT_CA, new Secret(CaBundle.read(file).pem())));
        access.sshKey()
                .ifPresent(file ->
                        files.put(
                                SetupFile.GIT_SSH_KEY,
                                new SecretFile("--git-ssh-key-file", file).read()));
        access.knownHosts()
                .ifPresent(file ->
                        files.put(
                                SetupFile.GIT_KNOWN_HOSTS,
                                new SecretFile("--git-known-hosts-file", file).read()));
        return files;
    }
}
