package dev.myriarch.fleet.gitops.git;

import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.lib.base.Secret;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Which repository is read, and how.
 *
 * @param url {@code https://…}, {@code ssh://…} or {@code user@host:path}, without a password
 * @param path of the folder that is read; empty: the root
 * @param cloneFolder folder for the clone; empty: a temporary one
 */
public record GitSettings(
        String url,
        String branch,
        String path,
        Optional<Path> cloneFolder,
        Access access,
        Limits limits) {
    /** Another branch, with a clone of its own. */
    GitSettings ofBranch(String other) {
        return new GitSettings(url, other, path, Optional.empty(), access, limits);
    }

    /**
     * How the server signs in.
     *
     * @param username for https; empty: any
     * @param token for https, asked each time, so that a new one counts at once
     * @param caFile authorities of the Git server besides the usual ones
     */
    public record Access(
            String username,
            Optional<Supplier<Secret>> token,
            Optional<Path> sshKey,
            Optional<Path> knownHosts,
            Optional<Path> caFile) {}

    /**
     * Bounds of a fetch.
     *
     * @param bytes that the Git server may send
     * @param memory for what is unpacked at once, in bytes
     * @param time for everything
     */
    public record Limits(RepositoryLimits files, long bytes, long memory, Duration time) {}
}
