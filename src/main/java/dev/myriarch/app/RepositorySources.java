package dev.myriarch.app;

import dev.myriarch.config.GitopsConfig;
import dev.myriarch.config.SecretFile;
import dev.myriarch.gitops.NoRepository;
import dev.myriarch.gitops.RepositorySource;
import dev.myriarch.gitops.git.GitSettings;
import dev.myriarch.gitops.git.GitSource;
import dev.myriarch.gitops.io.DirectorySource;
import dev.myriarch.gitops.io.RepositoryLimits;
import dev.myriarch.http.TlsFileException;
import dev.myriarch.outbound.Outbound;
import java.time.Duration;
import java.time.InstantSource;

/** Makes the source of the repository that the settings name: a folder, or a Git server. */
final class RepositorySources {
    /** Part of the time for reading that is left to say why it was not enough. */
    private static final int RESERVE = 10;

    /** Part of the heap in which a commit is unpacked. */
    private static final int HEAP_PER_FETCH = 4;

    private RepositorySources() {}

    /**
     * @param lifecycle gets what has to be stopped
     */
    static RepositorySource of(
            GitopsConfig gitops,
            RepositoryLimits limits,
            Outbound outbound,
            InstantSource clock,
            Lifecycle lifecycle) {
        if (!gitops.enabled()) {
            return new NoRepository();
        }
        if (!ConfigFiles.isRemote(gitops)) {
            return new DirectorySource(ConfigFiles.repository(gitops), limits, clock);
        }
        try {
            return lifecycle.add("repository", new GitSource(settings(gitops, limits), outbound));
        } catch (TlsFileException e) {
            throw new StartupException("gitops.auth.caFile: " + e.getMessage(), e);
        }
    }

    private static GitSettings settings(GitopsConfig gitops, RepositoryLimits limits) {
        GitopsConfig.Repository repository = gitops.repository();
        GitopsConfig.Auth auth = gitops.auth();
        Duration budget = gitops.timing().timeBudget();
        return new GitSettings(
                repository.url(),
                repository.branch(),
                repository.path(),
                repository.cloneDir(),
                new GitSettings.Access(
                        auth.username(),
                        auth.tokenFile().map(BootstrapSecrets::eachTime),
                        auth.sshKeyFile().map(SecretFile::file),
                        auth.knownHostsFile(),
                        auth.caFile()),
                new GitSettings.Limits(
                        limits,
                        gitops.limits().maxRepoBytes(),
                        Runtime.getRuntime().maxMemory() / HEAP_PER_FETCH,
                        budget.minus(budget.dividedBy(RESERVE))));
    }
}
