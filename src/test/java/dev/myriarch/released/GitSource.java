package dev.myriarch.released;

import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.GitHttpServer;
import dev.myriarch.testing.GitRepository;
import dev.myriarch.testing.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The Git repository of a {@link ServerProcess}, served over HTTPS by {@code git http-backend}. */
final class GitSource implements AutoCloseable {
    private final Path work;
    private final GitRepository repository;
    private final GitHttpServer http;

    private GitSource(Path work, GitRepository repository, GitHttpServer http) {
        this.work = work;
        this.repository = repository;
        this.http = http;
    }

    /** Creates an empty repository, and names it in the settings that {@code work} already has. */
    static GitSource start(Path work) throws IOException {
        GitRepository repository =
                GitRepository.in(work.resolve(ServerProcess.REPOSITORY), GitSource.class);
        TestCertificate ca = TestCertificate.authority("Git test CA");
        GitHttpServer http = new GitHttpServer(work, ca.issueFor("localhost"));
        Files.writeString(work.resolve("git-ca.pem"), ca.pem());
        Files.writeString(work.resolve("git-token"), http.token());
        Path settings = work.resolve(ServerFiles.SETTINGS);
        String gitops =
                """
                gitops: {repoUrl: "%s", path: gitops, pollInterval: 1s, \
                auth: {username: myriarch, tokenFile: git-token, caFile: git-ca.pem}}\
                """
                        .formatted(http.url(ServerProcess.REPOSITORY));
        Files.writeString(
                settings, Files.readString(settings).replaceFirst("(?m)^gitops: .*", gitops));
        return new GitSource(work, repository, http);
    }

    /** All branches and tags as text, from which {@link #restore} makes the same commits. */
    String export() {
        return git("fast-export", "--all") + "\n";
    }

    /** Also checks out each further branch beside the clone. */
    void restore(Path export) {
        repository.git(export.toAbsolutePath(), "fast-import", "--quiet");
        git("reset", "--hard", "--quiet");
        git("branch", "--format=%(refname:short)")
                .lines()
                .filter(branch -> !branch.equals("main"))
                .forEach(branch -> git("worktree", "add", "--quiet", "../" + branch, branch));
    }

    String url() {
        return http.url(ServerProcess.REPOSITORY);
    }

    String git(String... arguments) {
        return repository.git(arguments);
    }

    void write(String object, String text) throws IOException {
        ServerRecording.write(file(object), text);
    }

    void replace(String object, String text, String replacement) throws IOException {
        write(object, Files.readString(file(object)).replace(text, replacement));
    }

    String commit(String subject) {
        return repository.commit(subject);
    }

    /** Commits, and waits until the server has applied the revision. */
    String push(ServerProcess server, String subject) {
        String commit = commit(subject);
        server.await(
                "the server has applied " + subject,
                () ->
                        server.items("/gitops/syncs?limit=5").stream()
                                .anyMatch(sync ->
                                        sync.toString().contains(commit)
                                                && ApiClient.text(sync, "result")
                                                        .equals("applied")));
        return commit;
    }

    private Path file(String object) {
        return work.resolve(ServerProcess.REPOSITORY).resolve("gitops/" + object + ".yaml");
    }

    @Override
    public void close() {
        http.close();
    }
}
