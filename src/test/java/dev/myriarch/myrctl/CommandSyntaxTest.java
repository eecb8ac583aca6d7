package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How command lines are parsed: help for each action, and usage errors. */
final class CommandSyntaxTest {
    @TempDir private Path folder;

    private CommandRun run(String line) {
        return CommandRun.in(folder, Map.of("HOME", folder.toString()), line.split(" "));
    }

    @Test
    void helpOfAnActionHasOnlyItsOwnArguments() {
        assertThat(run("agent reenroll --help").out())
                .contains("Usage: myrctl agent reenroll", "AGENT", "--reason", "Exit codes")
                .doesNotContain("VERSION", "FLEET");
        assertThat(run("rollout approve --help").out())
                .contains("--yes", "--expect-status")
                .doesNotContain("--host", "--wave", "--timeout");
        assertThat(run("rollout check --help").out())
                .contains("--host", "--wave")
                .doesNotContain("--yes", "--context");
        assertThat(run("rollout --help").out())
                .contains("approve", "status")
                .doesNotContain("--host", "--reason");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                            agent reenroll vm nope        | unexpected argument "nope"
                            agent delete vm nope          | unexpected argument "nope"
                    agent delete vm -q a          | but not both
                    agent delete -y -q fleet=     | has a term without a value
                    agent delete -y -q (a=)       | has a term without a value
                    agent delete -y -q version<   | has a term without a value
                    agent restart -y -q ()        | is empty
                    get agent a b                 | unexpected argument "b"
                    get agent/a b                 | unexpected argument "b"
                    get agent a -q b              | either a name or filters
                    get fleets -q a               | fleets can't be searched
                    get agents -f component=      | the filter component has no value
                    describe agent                | describe agent needs a name
                    gitops sync now               | unexpected argument "now"
                            fleet clear-version a 0.1.0   | unexpected argument "0.1.0"
                            token list ci                 | unexpected argument "ci"
                            wait gitops a --for=b         | unexpected argument "a"
                            rollout aprove a              | there is no action "aprove"; choose from abort,
                            rollout                       | rollout needs an action; choose from abort,
                            valdate                       | there is no command "valdate"; did you mean validate?
                            fleet set-version a           | Missing required parameter: 'VERSION'
                            gitops --reason=a sync        | Unknown option: '--reason=a'; options follow the action
                            gitops sync -o xml            | choose from text, json, yaml
                    """)
    void wrongUsageIsRejectedBeforeAnyRequest(String line, String message) {
        CommandRun run = run(line);

        assertThat(run.exitCode()).as(run.transcript()).isEqualTo(2);
        assertThat(run.err()).contains(message);
    }

    @ParameterizedTest
    @CsvSource({
        "agent --context prod restart web-1, --context",
        "fleet -o json set-version a 0.1.0, -o",
        "rollout --yes approve a, --yes",
        "token --role viewer create ci, --role",
        "rollout watch a --yes, --yes",
        "rollout approve a --wave few, --wave",
        "token revoke ci -o json, -o",
        "wait gitops --for a --revision a, --revision"
    })
    void anOptionBeforeItsActionOrOfAnotherActionIsRejected(String line, String option) {
        CommandRun run = run(line);

        assertThat(run.exitCode()).as(run.transcript()).isEqualTo(2);
        assertThat(run.err()).contains("Unknown option", "'" + option + "'");
    }
}
