package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Records a database whose revisions are Git commits, with {@link OperatorActions}. */
record GitRecorder(Release release, Build build, Path work) {
    private static final Path OBJECTS = Release.RECORDINGS.resolve("git-objects.yaml");
    private static final Path INPUTS = Release.RECORDINGS.resolve("git-inputs.txt");
    private static final String ALLOW_LOCAL_GIT = "outbound: {allowedCidrs: [127.0.0.1/32]}\n";

    void recordStoredData() throws IOException, SQLException {
        ServerRecording recording = ServerRecording.ofGit(release);
        try (TestDatabase database = TestDatabase.createEmpty()) {
            Path settings =
                    ServerFiles.write(Files.createDirectories(work), "", Build.dsn(database));
            Files.writeString(
                    settings,
                    ServerFiles.FAST_ROLLOUTS + Replay.SETTINGS + ALLOW_LOCAL_GIT,
                    StandardOpenOption.APPEND);
            try (GitSource git = GitSource.start(work)) {
                fill(recording, database, git);
                addBranch(git, "proposal", "timeout: 9s");
                addBranch(git, "invalid", "timeout: soon");
                Files.writeString(recording.repository(), git.export());
            }
        }
        replay().open(session -> {
            List<String> recordedHosts = session.actions().hosts().names();
            session.actions().finish();
            recording.writeFinalConfigs(session.actions().hosts(), recordedHosts);
        });
    }

    /** Replays twice, because a result that the release itself does not repeat is of no use. */
    void recordResults() throws IOException, SQLException {
        GitReplay replay = replay();
        replay.open(session -> {
            Files.writeString(
                    replay.recording().responses(),
                    ReplayResult.text(session.send(ReplayInputs.read(INPUTS))));
            session.actions().awaitEffectsOfCommands();
        });
        replay.open(session ->
                assertThat(replay.differences(session))
                        .as("results that vary; change %s or VaryingValues", INPUTS)
                        .isEmpty());
    }

    private GitReplay replay() throws IOException {
        return new GitReplay(ServerRecording.ofGit(release), build, Files.createDirectories(work));
    }

    private void fill(ServerRecording recording, TestDatabase database, GitSource git)
            throws IOException {
        for (String document :
                Files.readString(OBJECTS).replaceFirst("#.*\n", "").split("(?m)^---\n", -1)) {
            Value object = YamlReader.read(document, YamlLimits.defaults()).getFirst().toValue();
            String directory =
                    ApiClient.text(object, "kind").equals("SampleAgent") ? "samples/agents/" : "";
            git.write(directory + ApiClient.text(object, "metadata.name"), document);
        }
        Path clone = work.resolve(ServerProcess.REPOSITORY);
        PastedEntries.paste(arguments -> build.myrctl(clone, Map.of(), arguments));
        String _ = git.commit("Add the fleets");
        Map<String, PollingAgent> agents = new TreeMap<>();
        Map<String, String> values = new HashMap<>();
        try (ServerProcess server = ServerProcess.start(build, work, database)) {
            server.awaitReady();
            new OperatorActions(server, new PollingHosts(server, agents, values), git)
                    .start(new ReplayClient(build, server, work, agents)::myrctl);
            server.stop();
            values.put(ServerRecording.DUMPED_AT, server.now().toString());
        }
        recording.save(work, database, agents);
        recording.writeValues(values);
    }

    /** Changes a fleet that is free, a pinned one and a paused one. */
    private static void addBranch(GitSource git, String name, String timeout) throws IOException {
        git.git("switch", "--quiet", "--create", name, "main");
        for (String fleet : List.of("offices", "shops", "gateways")) {
            git.replace(fleet, "timeout: 5s", timeout);
        }
        String _ = git.commit("Change the timeout of batches");
    }
}
