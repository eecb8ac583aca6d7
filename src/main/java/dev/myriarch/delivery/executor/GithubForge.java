package dev.myriarch.delivery.executor;

import static dev.myriarch.delivery.executor.ForgeCalls.encoded;
import static dev.myriarch.delivery.executor.ForgeCalls.encodedPath;

import dev.myriarch.delivery.executor.MergeRequest.State;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import java.math.BigInteger;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A repository on GitHub, by version 2022-11-28 of its REST API. */
final class GithubForge implements Forge {
    private final ForgeCalls calls;
    private final String owner;
    private final String repository;

    /**
     * @param name owner and name
     */
    GithubForge(ForgeCalls calls, String name) {
        this.calls = calls;
        this.owner = name.substring(0, name.indexOf('/'));
        this.repository = "/repos/" + encodedPath(name);
    }

    static Map<String, String> headers(Secret token) {
        return Map.of(
                "Authorization",
                "Bearer " + token.reveal(),
                "Accept",
                "application/vnd.github+json",
                "X-GitHub-Api-Version",
                "2022-11-28");
    }

    @Override
    public Optional<String> head(String branch) {
        return calls.find(repository + "/git/ref/heads/" + encodedPath(branch))
                .map(ref -> ref.at("object").entriesOrEmpty())
                .map(commit -> ExecutorResponses.text(commit, "sha"));
    }

    @Override
    public List<String> branches(String prefix) {
        return calls.find(repository + "/git/matching-refs/heads/" + encodedPath(prefix)).stream()
                .flatMap(found -> found.elementsOrEmpty().stream())
                .map(ref -> ExecutorResponses.text(ref.entriesOrEmpty(), "ref"))
                .filter(ref -> ref.startsWith("refs/heads/" + prefix))
                .map(ref -> ref.substring("refs/heads/".length()))
                .toList();
    }

    @Override
    public void createBranch(String name, String commit) {
        calls.call(
                "POST",
                repository + "/git/refs",
                Map.of("ref", Value.of("refs/heads/" + name), "sha", Value.of(commit)));
    }

    @Override
    public void deleteBranch(String name) {
        calls.attempt("DELETE", repository + "/git/refs/heads/" + encodedPath(name), Map.of());
    }

    @Override
    public Content read(String branch, String file) {
        Map<String, Value> found =
                calls.find(contents(file) + "?ref=" + encoded(branch))
                        .map(Value::entriesOrEmpty)
                        .orElseThrow(() ->
                                new LaunchException(
                                        "the branch %s has no file %s".formatted(branch, file)));
        // Links and files of more than a mebibyte have no content here.
        if (!ExecutorResponses.text(found, "type").equals("file")
                || !ExecutorResponses.text(found, "encoding").equals("base64")) {
            throw new LaunchException(file + " is not a regular file of at most 1 MiB");
        }
        return new Content(
                ExecutorResponses.content(found, file), ExecutorResponses.text(found, "sha"));
    }

    @Override
    public void write(String branch, String file, Content before, byte[] after, String message) {
        calls.call(
                "PUT",
                contents(file),
                Map.of(
                        "message", Value.of(message),
                        "content", Value.of(Base64.getEncoder().encodeToString(after)),
                        "sha", Value.of(before.version()),
                        "branch", Value.of(branch)));
    }

    private String contents(String file) {
        return repository + "/contents/" + encodedPath(file);
    }

    @Override
    public Optional<MergeRequest> find(String branch) {
        String query =
                "/pulls?state=all&sort=created&direction=desc&per_page=1&head="
                        + encoded(owner + ":" + branch);
        return calls.find(repository + query).stream()
                .flatMap(found -> found.elementsOrEmpty().stream())
                .map(Value::entriesOrEmpty)
                .filter(found ->
                        ExecutorResponses.text(
                                        found.getOrDefault("head", Value.ofNull()).entriesOrEmpty(),
                                        "ref")
                                .equals(branch))
                .findFirst()
                .map(found -> request(branch, found));
    }

    private static MergeRequest request(String branch, Map<String, Value> fields) {
        boolean isOpen = ExecutorResponses.text(fields, "state").equals("open");
        boolean isMerged = !ExecutorResponses.text(fields, "merged_at").isEmpty();
        return new MergeRequest(
                fields.get("number") instanceof Value.Int(BigInteger number)
                        ? number.longValue()
                        : 0,
                branch,
                isOpen ? State.OPEN : isMerged ? State.MERGED : State.CLOSED,
                ExecutorResponses.link(fields, "html_url").orElse("the request from " + branch),
                ExecutorResponses.text(fields, "body"));
    }

    @Override
    public MergeRequest open(Proposal proposal) {
        MergeRequest request =
                request(
                        proposal.from(),
                        calls.call(
                                "POST",
                                repository + "/pulls",
                                Map.of(
                                        "title", Value.of(proposal.title()),
                                        "body", Value.of(proposal.text()),
                                        "head", Value.of(proposal.from()),
                                        "base", Value.of(proposal.to()))));
        if (!proposal.labels().isEmpty()) {
            calls.attempt(
                    "POST",
                    issue(request) + "/labels",
                    Map.of("labels", Value.ofTexts(proposal.labels())));
        }
        if (!proposal.reviewers().isEmpty()) {
            calls.attempt(
                    "POST",
                    pull(request) + "/requested_reviewers",
                    Map.of(
                            "reviewers",
                            Value.ofTexts(
                                    proposal.reviewers().stream()
                                            .filter(name -> !name.contains("/"))
                                            .toList()),
                            "team_reviewers",
                            Value.ofTexts(
                                    proposal.reviewers().stream()
                                            .filter(name -> name.contains("/"))
                                            .map(name -> name.substring(name.indexOf('/') + 1))
                                            .toList())));
        }
        return request;
    }

    @Override
    public void describe(MergeRequest request, String text) {
        calls.call("PATCH", pull(request), Map.of("body", Value.of(text)));
    }

    @Override
    public void close(MergeRequest request, String comment) {
        calls.attempt("POST", issue(request) + "/comments", Map.of("body", Value.of(comment)));
        calls.call("PATCH", pull(request), Map.of("state", Value.of("closed")));
    }

    private String pull(MergeRequest request) {
        return repository + "/pulls/" + request.number();
    }

    /** Labels and comments belong to the issue of the same number. */
    private String issue(MergeRequest request) {
        return repository + "/issues/" + request.number();
    }
}
