package dev.myriarch.released;

import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** Lets a build open the Git recording of a release, with its repository and hosts. */
record GitReplay(ServerRecording recording, Build build, Path work) {
    private static final Pattern COMMIT = Pattern.compile("\\{commit:([\\w-]+)}");

    /** A server that has opened the recording. */
    record Session(OperatorActions actions, ReplayClient client) {
        List<ReplayResult> send(List<String> inputs) {
            return inputs.stream().map(this::send).toList();
        }

        private ReplayResult send(String input) {
            ReplayResult result =
                    client.send(
                            COMMIT.matcher(input)
                                    .replaceAll(tag ->
                                            actions.git()
                                                    .git("rev-parse", "--short=12", tag.group(1))));
            return new ReplayResult(input, result.status(), result.output());
        }
    }

    interface Work {
        void run(Session session) throws IOException;
    }

    void open(Work task) throws IOException, SQLException {
        Path directory = Files.createTempDirectory(work, "git");
        try (TestDatabase database = TestDatabase.createEmpty()) {
            recording.restore(database, Duration.ZERO);
            recording.writeServerFiles(directory, database);
            try (GitSource git = GitSource.start(directory)) {
                git.restore(recording.repository());
                try (ServerProcess server = ServerProcess.start(build, directory, database)) {
                    server.awaitReady();
                    PollingHosts hosts =
                            new PollingHosts(server, recording.agents(), recording.values());
                    OperatorActions actions = new OperatorActions(server, hosts, git);
                    actions.rejectTheChange();
                    hosts.pollAll();
                    task.run(
                            new Session(
                                    actions,
                                    new ReplayClient(
                                            build,
                                            server,
                                            directory.resolve(ServerProcess.REPOSITORY),
                                            hosts.agents())));
                    server.stop();
                }
            }
        }
    }

    /** Repeats the recorded inputs, and returns one line for each difference. */
    List<String> differences(Session session) throws IOException {
        List<ReplayResult> recorded = ReplayResult.parse(Files.readString(recording.responses()));
        return new ResultComparison(
                        new VaryingValues(Files.readString(recording.dump()), recording.dumpedAt()))
                .differences(
                        recorded,
                        session.send(recorded.stream().map(ReplayResult::input).toList()));
    }
}
