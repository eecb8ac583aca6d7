package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.Gitea;
import dev.myriarch.testing.JavaCommand;
import dev.myriarch.testing.Skip;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The CI files of {@code init}: their commands are taken out and run as the CI systems run them,
 * with an archive of the form that scripts/package/myrctl makes.
 */
final class InitCiScenarioTest {
    @TempDir private Path folder;
    private Path archive = Path.of("");

    @BeforeEach
    void archiveOfThisBuild() throws IOException, InterruptedException {
        for (String program : List.of("bash", "curl", "tar", "sha256sum")) {
            Skip.unlessInstalled(program, InitCiScenarioTest.class);
        }
        Path program = folder.resolve("packed/myrctl-1/bin/myrctl");
        Files.createDirectories(program.getParent());
        Files.writeString(
                program,
                "#!/bin/sh\nexec %s \"$@\"\n".formatted(JavaCommand.forShell(JavaCommand.MYRCTL)));
        assertThat(program.toFile().setExecutable(true)).isTrue();
        archive = folder.resolve("myrctl.tar.gz");
        Run packed =
                bash(
                        folder,
                        "tar -C packed -czf myrctl.tar.gz myrctl-1",
                        new TreeMap<>(System.getenv()));
        assertThat(packed.exitCode()).as(packed.output()).isZero();
    }

    @Test
    void githubChecksTheNewRepository() throws Exception {
        init("github");

        Run run = github(archiveVariables());

        assertThat(run.output()).contains("gitops is valid: ");
        assertThat(run.exitCode()).isZero();
    }

    @Test
    void githubShowsWhatIsWrong() throws Exception {
        init("github");
        breakFleet("github");

        Run run = github(archiveVariables());

        assertThat(run.output())
                .contains("::error file=gitops/fleets/linux-hosts.yaml,line=")
                .contains("title=blueprint_not_found");
        assertThat(run.exitCode()).isEqualTo(1);
    }

    @Test
    void gitlabChecksTheNewRepositoryAndWritesItsReport() throws Exception {
        init("gitlab");

        Run run = gitlab(archiveVariables());

        assertThat(run.output()).contains("gitops is valid: ");
        assertThat(run.exitCode()).isZero();
        assertThat(folder.resolve("gitlab/gl-code-quality-report.json")).hasContent("[]");

        breakFleet("gitlab");
        run = gitlab(archiveVariables());

        assertThat(run.output()).contains("error blueprint_not_found");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(folder.resolve("gitlab/gl-code-quality-report.json"))
                .content()
                .contains("\"check_name\":\"blueprint_not_found\"");
    }

    @Test
    void asWrittenTheySayWhatHasToBeSet() throws Exception {
        assertThat(init("github"))
                .contains("myrctl.yaml, set MYRCTL_REPOSITORY", "the secret MYRCTL_TOKEN");
        assertThat(init("gitlab")).contains("set MYRCTL_COMMIT", "MYRCTL_GITLAB_TOKEN");

        for (Run run : List.of(github(Map.of()), gitlab(Map.of()))) {
            assertThat(run.exitCode()).isEqualTo(1);
            assertThat(run.output())
                    .contains("set MYRCTL_REPOSITORY and MYRCTL_COMMIT ")
                    .contains("scripts/package/myrctl")
                    .doesNotContain("valid");
        }
        assertThat(Path.of("scripts/package/myrctl")).isExecutable();
        assertThat(Path.of("scripts/tools/install-maven")).isExecutable();
    }

    @Test
    void buildsThePinnedCommitOnceAndRefusesABranch() throws Exception {
        // Without them, the pipelines would install packages on this machine.
        Skip.unlessInstalled("javac", InitCiScenarioTest.class);
        Skip.unlessInstalled("objdump", InitCiScenarioTest.class);
        Run source =
                bash(
                        folder,
                        """
                        set -e
                        export GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a GIT_COMMITTER_NAME=a GIT_COMMITTER_EMAIL=a
                        git init -qb main source && cd source && mkdir -p scripts/package scripts/tools
                        cat >scripts/tools/install-maven <<'END'
                        #!/bin/sh
                        [ -z "$DOWNLOAD_FAILS" ] || exit 1
                        echo "echo the pinned Maven with token [$MYRCTL_SOURCE_TOKEN]" >"$1/mvn"
                        chmod +x "$1/mvn" && echo "$1"
                        END
                        cat >scripts/package/myrctl <<'END'
                        #!/bin/sh
                        echo "building with token [$MYRCTL_SOURCE_TOKEN] and $(mvn)"
                        cd "$(dirname "$0")/../.." && mkdir target && cp "$BUILT" target/myrctl-1.tar.gz
                        END
                        chmod +x scripts/*/*
                        git add . && git commit -qm pinned && git rev-parse HEAD
                        git rm -qr scripts && git commit -qm later
                        """,
                        System.getenv());
        Map<String, String> variables = new TreeMap<>();
        variables.put("BUILT", archive.toString());
        variables.put("MYRCTL_REPOSITORY", folder.resolve("source").toUri().toString());
        variables.put("MYRCTL_COMMIT", source.output().strip());
        variables.put("MYRCTL_SOURCE_TOKEN", FakeForge.TOKEN);
        init("github");
        init("gitlab");

        variables.put("DOWNLOAD_FAILS", "yes");
        for (Run withoutMaven : List.of(github(variables), gitlab(variables))) {
            assertThat(withoutMaven.output()).doesNotContain("building");
            assertThat(withoutMaven.exitCode()).isEqualTo(1);
        }
        variables.remove("DOWNLOAD_FAILS");
        for (Run first : List.of(github(variables), gitlab(variables))) {
            assertThat(first.output())
                    .contains("building with token [] and the pinned Maven with token []")
                    .contains("gitops is valid: ");
            assertThat(first.exitCode()).isZero();
        }
        for (Run second : List.of(github(variables), gitlab(variables))) {
            assertThat(second.output()).contains("gitops is valid: ").doesNotContain("building");
        }
        variables.put("MYRCTL_COMMIT", "main");
        for (Run branch : List.of(github(variables), gitlab(variables))) {
            assertThat(branch.output()).contains("a full hash");
            assertThat(branch.exitCode()).isEqualTo(1);
        }
        bash(folder.resolve("gitlab"), "git init -q && git add .", System.getenv());
        assertThat(gitlab(archiveVariables()).output())
                .contains("remove .myrctl-cache from Git")
                .doesNotContain("valid");
    }

    @Test
    void anotherArchiveThanTheOneThatWasReviewedIsNotRun() throws Exception {
        init("github");
        init("gitlab");
        Map<String, String> variables = new TreeMap<>(archiveVariables());
        variables.put("MYRCTL_SHA256", "0".repeat(64));

        for (Run run : List.of(github(variables), gitlab(variables))) {
            assertThat(run.exitCode()).isNotZero();
            assertThat(run.output()).contains("FAILED").doesNotContain("valid");
        }
    }

    /**
     * The comment says the most that is known: what is wrong, else what changes for the sample
     * agents, else for those that a server has. The next push changes it and adds none.
     */
    @Test
    void aMergeRequestHasOneCommentThatFollowsIt() throws Exception {
        Skip.unlessInstalled("jq", InitCiScenarioTest.class);
        init("github");
        init("gitlab");
        try (FakeForge forge = new FakeForge();
                DevServer server =
                        DevServer.withFleet(
                                folder.resolve("github/gitops"), folder.resolve("state"), 0)) {
            for (String ci : List.of("github", "gitlab")) {
                Map<String, String> variables = new TreeMap<>(archiveVariables());
                String base = changedSinceBase(ci);

                assertThat(mergeRequest(ci, forge, variables, base).exitCode()).isZero();
                assertThat(forge.comments()).singleElement().asString().contains("myrctl:diff");

                variables.put("MYRCTL_SERVER", server.url().toString());
                variables.put("MYRCTL_TOKEN", server.apiToken());
                Run planned = mergeRequest(ci, forge, variables, base);
                assertThat(planned.exitCode()).as(planned.output()).isZero();
                assertThat(forge.comments()).singleElement().asString().contains("myrctl:plan");

                breakFleet(ci);
                assertThat(mergeRequest(ci, forge, variables, base).exitCode()).isEqualTo(1);
                assertThat(forge.comments())
                        .singleElement()
                        .asString()
                        .startsWith("<!-- myrctl:validate -->")
                        .contains("blueprint_not_found");
                forge.clear();
            }
        }
    }

    @Test
    void changeThatWouldBlockTheSyncFailsWithoutTheLabelAlsoInAMergeQueue() throws Exception {
        Skip.unlessInstalled("jq", InitCiScenarioTest.class);
        List.of("none", "github", "gitlab").forEach(this::init);
        for (String ci : List.of("github", "gitlab")) {
            Path fleet = folder.resolve(ci).resolve("gitops/fleets/linux-hosts.yaml");
            Files.writeString(
                    fleet, Files.readString(fleet).replace("  requireMoveApproval: true\n", ""));
        }
        try (FakeForge forge = new FakeForge();
                DevServer server =
                        DevServer.withFleet(
                                folder.resolve("none/gitops"), folder.resolve("state"), 0)) {
            Map<String, String> variables = new TreeMap<>(archiveVariables());
            variables.put("MYRCTL_SERVER", server.url().toString());
            variables.put("MYRCTL_TOKEN", server.apiToken());
            variables.put("GITHUB_API_URL", forge.url());
            variables.put("GITHUB_REPOSITORY", "platform/fleet");
            variables.put("GITHUB_STEP_SUMMARY", folder.resolve("summary").toString());
            variables.put("GITHUB_REF", "refs/heads/gh-readonly-queue/main/pr-7-1a2b3c");
            Map<String, String> queue =
                    Map.of(
                            "github.event.pull_request.number",
                            "",
                            "github.token",
                            FakeForge.TOKEN,
                            "secrets.MYRCTL_TOKEN",
                            server.apiToken());
            assertThat(map(yaml("github/.github/workflows/myrctl.yaml"), "on").entries())
                    .containsKey("merge_group");

            for (String label : List.of("never-allow-blocking", "allow-blocking")) {
                forge.clear();
                forge.label(label);
                variables.put("CI_MERGE_REQUEST_LABELS", "bug," + label);

                for (Run run :
                        List.of(
                                actions("github", variables, queue),
                                mergeRequest("gitlab", forge, variables, ""))) {
                    assertThat(run.exitCode())
                            .as(run.output())
                            .isEqualTo(label.equals("allow-blocking") ? 0 : 1);
                }
                assertThat(forge.comments())
                        .singleElement()
                        .asString()
                        .contains("removes requireMoveApproval", "blocks the commits of all teams");
            }
        }
    }

    @Test
    void collectorValidatesRunsTheTestsAndAddsTheDataToTheComment() throws Exception {
        Skip.unlessInstalled("jq", InitCiScenarioTest.class);
        Map<String, String> variables = new TreeMap<>(archiveVariables());
        variables.put("MYRCTL_COLLECTOR", RealCollectorScenarioTest.collector());
        try (FakeForge forge = new FakeForge()) {
            for (String ci : List.of("github", "gitlab")) {
                init(ci);
                Run run = mergeRequest(ci, forge, variables, changedSinceBase(ci));

                assertThat(run.output())
                        .contains("on 1 distinct configuration", "1 of 1 as expected");
                assertThat(run.exitCode()).isZero();
                assertThat(forge.comments())
                        .singleElement()
                        .asString()
                        .contains("myrctl:diff", "the data of 0 of 1 pipeline test changes");
                forge.clear();
            }
        }
    }

    /** Gitea itself reads the workflow, starts the job and issues its token. */
    @Test
    void onGiteaTheJobUpdatesItsOwnCommentAndLeavesThoseOfPeople() throws Exception {
        Skip.unlessInstalled("jq", InitCiScenarioTest.class);
        String repository = "/repos/platform/fleet";
        String workflow = ".gitea/workflows/myrctl.yaml";
        String quote = "<!-- myrctl:diff --> quoted by a person";
        try (Gitea gitea = Gitea.start(folder.resolve("server"), InitCiScenarioTest.class)) {
            init("gitea");
            String base = changedSinceBase("gitea");
            gitea.createRepository("fleet", "main", Map.of("README", "empty"));
            gitea.call("POST", repository + "/branches", "{\"new_branch_name\": \"change\"}");
            gitea.commit(
                    "fleet",
                    "change",
                    Map.of(workflow, Files.readString(folder.resolve("gitea").resolve(workflow))));
            gitea.call(
                    "POST",
                    repository + "/pulls",
                    "{\"base\": \"main\", \"head\": \"change\", \"title\": \"t\"}");
            gitea.call("POST", repository + "/issues/1/comments", "{\"body\": \"" + quote + "\"}");
            Value job = GiteaRunner.nextJob(gitea);
            assertThat(ApiClient.text(job, "event_name")).isEqualTo("pull_request");
            assertThat(job.at("event").at("pull_request").at("head").at("repo").at("full_name"))
                    .isEqualTo(job.at("repository"));
            Map<String, String> variables = new TreeMap<>(archiveVariables());
            variables.put("GITHUB_API_URL", ApiClient.text(job, "api_url"));
            variables.put("GITHUB_REPOSITORY", ApiClient.text(job, "repository"));
            variables.put("GITHUB_STEP_SUMMARY", folder.resolve("summary").toString());
            variables.put("CURL_CA_BUNDLE", gitea.authority().toString());
            Map<String, String> event =
                    Map.of(
                            "github.event.pull_request.base.sha",
                            base,
                            "github.event.pull_request.number",
                            "1",
                            "github.token",
                            ApiClient.text(job, "token"));

            Run first = actions("gitea", variables, event);
            assertThat(first.exitCode()).as(first.output()).isZero();
            breakFleet("gitea");
            assertThat(actions("gitea", variables, event).exitCode()).isEqualTo(1);

            assertThat(gitea.get(repository + "/issues/1/comments").elementsOrEmpty())
                    .extracting(comment -> ApiClient.text(comment, "body"))
                    .satisfiesExactly(
                            body -> assertThat(body).isEqualTo(quote),
                            body -> assertThat(body).contains("blueprint_not_found"));
        }
    }

    /** Commits the new repository, then a change, and says what the first commit is. */
    private String changedSinceBase(String ci) throws IOException, InterruptedException {
        Run run =
                bash(
                        folder.resolve(ci),
                        """
                        set -e
                        export GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a GIT_COMMITTER_NAME=a GIT_COMMITTER_EMAIL=a
                        git init -q && git add . && git commit -qm first
                        sed -i 's/default: 50/default: 60/' gitops/blueprints/linux-host.yaml
                        git commit -qam second && git rev-parse HEAD~1
                        """,
                        new TreeMap<>(System.getenv()));
        assertThat(run.exitCode()).as(run.output()).isZero();
        return run.output().strip();
    }

    private Run mergeRequest(String ci, FakeForge forge, Map<String, String> variables, String base)
            throws IOException, InterruptedException {
        Map<String, String> all = new TreeMap<>(variables);
        if (ci.equals("github")) {
            all.put("GITHUB_API_URL", forge.url());
            all.put("GITHUB_REPOSITORY", "platform/fleet");
            all.put("GITHUB_STEP_SUMMARY", folder.resolve("summary").toString());
            return actions(
                    "github",
                    all,
                    Map.of(
                            "github.event.pull_request.base.sha",
                            base,
                            "github.event.pull_request.number",
                            "7",
                            "github.token",
                            FakeForge.TOKEN,
                            "secrets.MYRCTL_TOKEN",
                            variables.getOrDefault("MYRCTL_TOKEN", "")));
        }
        all.put("CI_API_V4_URL", forge.url());
        all.put("CI_PROJECT_ID", "5");
        all.put("CI_MERGE_REQUEST_IID", "7");
        all.put("CI_MERGE_REQUEST_DIFF_BASE_SHA", base);
        all.put("MYRCTL_GITLAB_TOKEN", FakeForge.TOKEN);
        return gitlab(all);
    }

    /** A new repository in a folder with the name of the CI. */
    private String init(String ci) {
        CommandRun run = CommandRun.in(folder, "init", ci, "--ci", ci);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }

    private void breakFleet(String ci) throws IOException {
        Path fleet = folder.resolve(ci).resolve("gitops/fleets/linux-hosts.yaml");
        Files.writeString(
                fleet,
                Files.readString(fleet)
                        .replace("blueprint: linux-host\n", "blueprint: windows-host\n"));
    }

    private Map<String, String> archiveVariables() throws Exception {
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(archive));
        return Map.of(
                "MYRCTL_URL",
                archive.toUri().toString(),
                "MYRCTL_SHA256",
                HexFormat.of().formatHex(digest));
    }

    /** A push. */
    private Run github(Map<String, String> variables) throws IOException, InterruptedException {
        return actions("github", variables, Map.of());
    }

    /**
     * Every step is a script of its own; what it writes to GITHUB_PATH is for those after it.
     *
     * @param event values of expressions in a pull request or a merge queue; empty for a push
     */
    private Run actions(String ci, Map<String, String> variables, Map<String, String> event)
            throws IOException, InterruptedException {
        Value.Mapping workflow = yaml("%s/.%1$s/workflows/myrctl.yaml".formatted(ci));
        Path temporary = Files.createTempDirectory(folder, "runner");
        Path path = Files.createFile(temporary.resolve("path"));
        Map<String, String> environment = environment(map(workflow, "env"), variables);
        environment.put("RUNNER_TEMP", temporary.toString());
        environment.put("GITHUB_PATH", path.toString());
        Path exported = Files.createFile(temporary.resolve("env"));
        environment.put("GITHUB_ENV", exported.toString());
        // Stands in for the actions that restore and save this directory.
        Files.createSymbolicLink(
                temporary.resolve("myrctl-cache"),
                Files.createDirectories(folder.resolve("cache")));
        Value.Mapping job = map(map(workflow, "jobs"), "validate");
        Run all = new Run(0, "");
        for (Value step : list(job, "steps")) {
            Map<String, Value> entries = ((Value.Mapping) step).entries();
            for (String line : Files.readAllLines(exported)) {
                String[] assignment = line.split("=", 2);
                environment.put(assignment[0], assignment[1]);
            }
            if (entries.get("run") instanceof Value.Text(String script)
                    && runs(entries, all.exitCode() != 0, event, environment)) {
                List<String> folders = new ArrayList<>(Files.readAllLines(path));
                folders.add(System.getenv("PATH"));
                environment.put("PATH", String.join(":", folders));
                Map<String, String> ofStep = new TreeMap<>(environment);
                if (entries.get("env") instanceof Value.Mapping values) {
                    values.entries()
                            .forEach((name, value) ->
                                    ofStep.put(
                                            name, evaluated(((Value.Text) value).value(), event)));
                }
                Run run = bash(folder.resolve(ci), "set -e\n" + script, ofStep);
                all =
                        new Run(
                                Math.max(all.exitCode(), run.exitCode()),
                                all.output() + run.output());
            }
        }
        return all;
    }

    /** Conditions are terms with "&&" between them, and each term is one that is known here. */
    private static boolean runs(
            Map<String, Value> step,
            boolean hasFailed,
            Map<String, String> event,
            Map<String, String> environment) {
        if (!(step.get("if") instanceof Value.Text(String condition))) {
            return !hasFailed;
        }
        boolean isPullRequest =
                !event.getOrDefault("github.event.pull_request.number", "").isEmpty();
        Map<String, Boolean> terms =
                Map.of(
                        "github.event_name != 'push'",
                        !event.isEmpty(),
                        "always()",
                        true,
                        "github.event_name == 'pull_request'",
                        isPullRequest,
                        "github.event.pull_request.head.repo.full_name == github.repository",
                        isPullRequest,
                        "github.actor != 'dependabot[bot]'",
                        true,
                        "env.BUILD_MYRCTL == 'yes'",
                        environment.containsKey("BUILD_MYRCTL"),
                        "env.ARCHIVE != ''",
                        environment.containsKey("ARCHIVE"),
                        "env.MYRCTL_SERVER != ''",
                        !environment.getOrDefault("MYRCTL_SERVER", "").isEmpty());
        List<String> asked = List.of(condition.split(" && "));
        assertThat(terms.keySet()).containsAll(asked);
        return (!hasFailed || asked.contains("always()")) && asked.stream().allMatch(terms::get);
    }

    private static String evaluated(String text, Map<String, String> event) {
        String name = text.replaceFirst("^\\$\\{\\{ (.*) }}$", "$1");
        return name.equals("secrets.MYRCTL_SOURCE_TOKEN")
                ? FakeForge.TOKEN
                : Objects.requireNonNull(event.get(name), name);
    }

    /**
     * The lines of the first two parts run in one shell that stops at the first failure, the last
     * part in another one.
     */
    private Run gitlab(Map<String, String> variables) throws IOException, InterruptedException {
        Value.Mapping job = map(yaml("gitlab/.gitlab-ci.yml"), "myrctl");
        StringBuilder script = new StringBuilder("set -eo pipefail\n");
        for (String part : List.of("before_script", "script")) {
            for (Value line : list(job, part)) {
                script.append(((Value.Text) line).value()).append('\n');
            }
        }
        Map<String, String> environment = environment(map(job, "variables"), variables);
        Run run = bash(folder.resolve("gitlab"), script.toString(), environment);
        String after = ((Value.Text) list(job, "after_script").getFirst()).value();
        Run last = bash(folder.resolve("gitlab"), "set -eo pipefail\n" + after, environment);
        assertThat(last.exitCode()).as(last.output()).isZero();
        return run;
    }

    private static Map<String, String> environment(
            Value.Mapping ofFile, Map<String, String> variables) {
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.remove("GITHUB_STEP_SUMMARY");
        ofFile.entries()
                .forEach((name, value) -> environment.put(name, ((Value.Text) value).value()));
        assertThat(environment.keySet()).contains("MYRCTL_URL", "MYRCTL_SHA256");
        // No test downloads a release.
        assertThat(environment).containsEntry("MYRCTL_COLLECTOR", "auto");
        environment.put("MYRCTL_COLLECTOR", "");
        environment.putAll(variables);
        return environment;
    }

    private Value.Mapping yaml(String file) throws IOException {
        byte[] content = Files.readAllBytes(folder.resolve(file));
        return (Value.Mapping) YamlReader.read(content, YamlLimits.defaults()).getFirst().toValue();
    }

    private static Value.Mapping map(Value.Mapping map, String key) {
        return (Value.Mapping) Objects.requireNonNull(map.entries().get(key), key);
    }

    private static List<Value> list(Value.Mapping map, String key) {
        return ((Value.Sequence) Objects.requireNonNull(map.entries().get(key), key)).elements();
    }

    private record Run(int exitCode, String output) {}

    private static Run bash(Path folder, String script, Map<String, String> environment)
            throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder("bash", "-c", script)
                        .directory(folder.toFile())
                        .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Run(process.waitFor(), output);
    }
}
