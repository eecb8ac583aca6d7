package dev.myriarch.myrctl.server;

import dev.myriarch.delivery.rollout.CheckReply;
import dev.myriarch.delivery.rollout.CheckSample;
import dev.myriarch.delivery.rollout.io.Prometheus;
import dev.myriarch.fleet.gitops.model.CheckCondition;
import dev.myriarch.fleet.gitops.model.CheckQuery;
import dev.myriarch.fleet.gitops.model.Executor.SecretReference;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.NoData;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Question;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.OutputText;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * {@code myrctl rollout check}: runs the checks of a policy once, as the server does, but from this
 * host and with its environment.
 */
final class RolloutCheckRunner {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** As servers have it unless they are told otherwise. */
    private static final String PREFIX = "MYRIARCH_EXEC_";

    private static final String SECRET_DIR = "MYRCTL_SECRET_DIR";

    @Option(names = "--wave", paramLabel = "NAME", description = "Only the checks of this wave.")
    private @Nullable String wave;

    @Option(names = "--check", paramLabel = "NAME", description = "Only this check.")
    private @Nullable String check;

    @Option(
            names = "--host",
            paramLabel = "HOST",
            description = "A value for [[ hosts ]]; repeatable.")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--other",
            paramLabel = "HOST",
            description = "A value for [[ others ]]; repeatable.")
    private List<String> others = new ArrayList<>();

    @Option(
            names = "--before",
            paramLabel = "DURATION",
            description =
                    "How long ago \"before\" is; in a rollout it is the start"
                            + " of the wave (default: ${DEFAULT-VALUE}).")
    private String before = "1h";

    /**
     * @param query with the hosts in it
     * @param before what it said then
     */
    private record Answer(String query, Optional<Double> before, CheckSample sample) {}

    /** Returns the exit code: the worst of all answers. */
    int run(CliContext cli, Path file, boolean json) {
        Duration ago = RolloutCommand.duration(before);
        List<PolicyChecks.Found> found =
                PolicyChecks.find(cli, file, Optional.ofNullable(wave), Optional.ofNullable(check));
        found.forEach(this::needHosts);
        Prometheus prometheus =
                new Prometheus(
                        Outbound.ofHost(ServerOptions.caFile(cli), Optional.empty()).http()::send,
                        LIMIT);
        Instant now = Instant.now();
        int exitCode = 0;
        List<Value> answers = new ArrayList<>();
        for (PolicyChecks.Found each : found) {
            if (each.check().question() instanceof Question.Metrics metrics) {
                Answer answer = ask(cli, prometheus, metrics, now, ago);
                exitCode = Math.max(exitCode, exitCode(answer.sample(), metrics.noData()));
                answers.add(value(each, metrics, answer));
                if (!json) {
                    cli.out().println(line(each, metrics, answer));
                    cli.out().flush();
                }
            } else {
                cli.err()
                        .println(
                                "%s: skipped; it needs the agents of a running rollout"
                                        .formatted(each.place()));
            }
        }
        if (json) {
            Value all = new Value.Mapping(Map.of("checks", new Value.Sequence(answers)));
            cli.out().println(OutputText.json(all));
        }
        return exitCode;
    }

    private Answer ask(
            CliContext cli,
            Prometheus prometheus,
            Question.Metrics metrics,
            Instant now,
            Duration ago) {
        String query = metrics.query().with(hosts, others);
        Optional<Double> start = Optional.empty();
        CheckReply reply;
        try {
            Optional<Secret> secret =
                    metrics.server().secret().map(reference -> secret(cli, reference));
            reply = prometheus.ask(metrics.server(), secret, query, now);
            if (reply instanceof CheckReply.Measured) {
                CheckReply then = prometheus.ask(metrics.server(), secret, query, now.minus(ago));
                if (then instanceof CheckReply.Measured(double value, _)) {
                    start = Optional.of(value);
                } else if (then instanceof CheckReply.Trouble
                        && metrics.passWhen().subject() != CheckCondition.Subject.VALUE) {
                    reply = then;
                }
            }
        } catch (CommandException e) {
            reply = new CheckReply.Trouble(String.valueOf(e.getMessage()));
        }
        return new Answer(query, start, CheckSample.of(metrics, reply, start, now));
    }

    /** Without hosts such a query finds nothing, which would look like missing data. */
    private void needHosts(PolicyChecks.Found found) {
        if (!(found.check().question() instanceof Question.Metrics metrics)) {
            return;
        }
        CheckQuery query = metrics.query();
        String none = query.with(List.of(), List.of());
        boolean missesHosts = hosts.isEmpty() && !query.with(List.of("a"), List.of()).equals(none);
        boolean missesOthers =
                others.isEmpty() && !query.with(List.of(), List.of("a")).equals(none);
        if (missesHosts || missesOthers) {
            throw CommandException.trouble(
                    "%s: the query needs hosts; name some with %s"
                            .formatted(found.place(), missesHosts ? "--host" : "--other"));
        }
    }

    /**
     * Under the name that the server knows. The policy may be that of a stranger, as in a merge
     * request, and says where the secret goes: so it chooses only among those that are there for
     * checks.
     */
    private static Secret secret(CliContext cli, SecretReference reference) {
        return switch (reference) {
            case SecretReference.Environment(String variable) -> {
                if (!variable.startsWith(PREFIX)) {
                    throw CommandException.trouble(
                            "the check may not send %s: only variables that begin with %s"
                                    .formatted(variable, PREFIX));
                }
                yield cli.variable(variable)
                        .map(value -> ServerOptions.pasted(variable, value))
                        .orElseThrow(() ->
                                CommandException.trouble(
                                        "set %s, which the check sends as its secret"
                                                .formatted(variable)));
            }
            case SecretReference.File(String path) -> ServerOptions.tokenOf(cli, file(cli, path));
        };
    }

    /** Wherever links lead. */
    private static Path file(CliContext cli, String path) {
        Path folder =
                cli.variable(SECRET_DIR)
                        .map(named -> cli.resolve(Path.of(named)))
                        .orElseThrow(() ->
                                CommandException.trouble(
                                        "the check sends the file %s as its secret; set %s to the directory that has it"
                                                .formatted(path, SECRET_DIR)));
        try {
            Path real = folder.toRealPath();
            Path file = real.resolve(path).toRealPath();
            if (file.startsWith(real)) {
                return file;
            }
        } catch (IOException | InvalidPathException e) {
            // Same error as for a file outside the folder, so that nobody can probe for files.
        }
        throw CommandException.trouble("%s has no file %s".formatted(SECRET_DIR, path));
    }

    private static int exitCode(CheckSample sample, NoData noData) {
        return switch (sample.outcome()) {
            case PASS -> 0;
            case FAIL -> CommandException.NEGATIVE;
            case NO_DATA -> noData == NoData.PASS ? 0 : CommandException.NEGATIVE;
            case ERROR -> CommandException.TROUBLE;
        };
    }

    private static String line(PolicyChecks.Found found, Question.Metrics metrics, Answer answer) {
        CheckSample sample = answer.sample();
        String compared = metrics.passWhen().subject().text();
        String said =
                switch (sample.outcome()) {
                    case PASS -> "passes: %s %s".formatted(compared, sample.text());
                    case FAIL -> "does not pass: %s %s".formatted(compared, sample.text());
                    case NO_DATA ->
                            "no data, which means %s: %s"
                                    .formatted(metrics.noData().text(), sample.text());
                    case ERROR -> "no response: " + sample.text();
                };
        return OutputText.plain("%s: %s".formatted(found.place(), said));
    }

    private static Value value(PolicyChecks.Found found, Question.Metrics metrics, Answer answer) {
        CheckSample sample = answer.sample();
        Map<String, Value> fields = new LinkedHashMap<>();
        fields.put("policy", Value.of(found.policy()));
        fields.put("wave", Value.of(found.wave()));
        fields.put("name", Value.of(found.check().name()));
        fields.put("condition", Value.of(metrics.passWhen().text()));
        fields.put("query", Value.of(answer.query()));
        sample.value().ifPresent(value -> fields.put("value", Value.of(value)));
        answer.before().ifPresent(value -> fields.put("before", Value.of(value)));
        sample.ratio().ifPresent(value -> fields.put("ratio", Value.of(value)));
        fields.put("verdict", Value.of(sample.outcome().text()));
        fields.put("text", Value.of(sample.text()));
        return new Value.Mapping(fields);
    }
}
