package dev.myriarch.released;

import dev.myriarch.platform.cluster.pg.DatabaseClock;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files that {@link ServerRecorder}, {@link PromotionRecorder}, {@link HistoryRecorder} or
 * {@link GitRecorder} writes for a release.
 */
record ServerRecording(Path directory) {
    /** The fleet whose rollout has finished, in a release that has rollouts. */
    static final String STORES = "stores";

    /** The fleet whose rollout is in its second wave; the third needs an approval. */
    static final String GATEWAYS = "gateways";

    /** The fleet whose revert has finished, so that it is pinned. */
    static final String KIOSKS = "kiosks";

    /** The pinned fleet whose revert is awaiting the approval of its third wave. */
    static final String BRANCHES = "branches";

    /** The fleet with data flow history, whose rollout is paused for a volume drop. */
    static final String EDGE = "edge";

    static final String COLLECTOR_WARNING = "the test collector is low on memory";

    static final int WAVE_WITH_APPROVAL = 2;

    static final String DUMPED_AT = "dumpedAt";
    static final String ENROLLMENT_TOKEN = "enrollmentToken";
    static final String OPERATOR_TOKEN = "operatorToken";
    static final String REVOKED_TOKEN = "revokedToken";

    static ServerRecording of(Release release) {
        return new ServerRecording(release.directory().resolve("server"));
    }

    static ServerRecording ofPromotion(Release release) {
        return new ServerRecording(release.directory().resolve("promotion"));
    }

    static ServerRecording ofHistory(Release release) {
        return new ServerRecording(release.directory().resolve("history"));
    }

    static ServerRecording ofGit(Release release) {
        return new ServerRecording(release.directory().resolve("git"));
    }

    static List<ServerRecording> all(Release release) {
        List<ServerRecording> all = new ArrayList<>(List.of(of(release)));
        if (release.hasPromotionAndHostPackages()) {
            all.add(ofPromotion(release));
        }
        if (release.hasFleetHistory()) {
            all.add(ofHistory(release));
        }
        if (release.hasStepsAndCommitActions()) {
            all.add(ofGit(release));
        }
        return all;
    }

    /** What the release logged about revocations after the dump. */
    Path revocations() {
        return directory.resolve("revocations.txt");
    }

    /** What the API returned just before the dump; in the Git recording, after a start on it. */
    Path responses() {
        return directory.resolve("responses.txt");
    }

    /** The output of {@code git fast-export}. */
    Path repository() {
        return directory.resolve("repository.export");
    }

    Path dump() {
        return directory.resolve("database.sql");
    }

    Path settings() {
        return directory.resolve(ServerFiles.SETTINGS);
    }

    Path auditExport() {
        return directory.resolve("audit.ndjson");
    }

    Path evidence() {
        return directory.resolve("evidence.json");
    }

    Path publicKey() {
        return directory.resolve("test-public-key.pem");
    }

    /** The state of an agent at the time of the dump. */
    Path agent(String hostName) {
        return directory.resolve("agents").resolve(hostName + ".txtpb");
    }

    /** What the release offered an agent after all rollouts had finished. */
    Path finalConfig(String hostName) {
        return directory.resolve("final-configs").resolve(hostName + ".yaml");
    }

    /** The agents by host name. */
    SortedMap<String, PollingAgent> agents() throws IOException {
        SortedMap<String, PollingAgent> agents = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory.resolve("agents"))) {
            for (Path file : files.toList()) {
                agents.put(
                        file.getFileName().toString().replace(".txtpb", ""),
                        PollingAgent.parse(Files.readString(file)));
            }
        }
        return agents;
    }

    /** Also sets the database's clock, and so the server's, to a time after the dump. */
    void restore(TestDatabase database, Duration afterDump) throws IOException, SQLException {
        DatabaseDump.restore(Files.readString(dump()), database);
        DatabaseDump.hideRestore(database);
        Instant now = new DatabaseClock(database.database()).instant();
        long seconds = Duration.between(now, dumpedAt().plus(afterDump)).toSeconds() + 1;
        database.moveClock(seconds + " seconds");
    }

    /** Writes the release's settings and repository for a server that runs in {@code target}. */
    void writeServerFiles(Path target, TestDatabase database) throws IOException {
        // The changelog's upgrade step for the two keys that the settings of 0.1.0 have.
        Files.writeString(
                target.resolve(ServerFiles.SETTINGS),
                Files.readString(settings())
                        .replace("gitops: {source:", "gitops: {repoUrl:")
                        .replace("{enabled: true, tokenFile:", "{enabled: true, apiTokenFile:"));
        ServerFiles.writeSecrets(target, Build.dsn(database));
        copyObjects(directory, target.resolve(ServerProcess.REPOSITORY));
    }

    Instant dumpedAt() throws IOException {
        return Instant.parse(value(DUMPED_AT).orElseThrow());
    }

    Optional<String> value(String key) throws IOException {
        return Optional.ofNullable(values().get(key));
    }

    Map<String, String> values() throws IOException {
        Properties values = new Properties();
        values.load(new StringReader(Files.readString(valuesFile())));
        return values.stringPropertyNames().stream()
                .collect(Collectors.toMap(key -> key, values::getProperty));
    }

    /** Saves the state of a stopped server that ran in {@code work}, and that of its agents. */
    void save(Path work, TestDatabase database, Map<String, PollingAgent> agents)
            throws IOException {
        write(settings(), Files.readString(work.resolve(ServerFiles.SETTINGS)));
        copyObjects(work.resolve(ServerProcess.REPOSITORY), directory);
        write(dump(), DatabaseDump.dump(database));
        for (Map.Entry<String, PollingAgent> agent : agents.entrySet()) {
            write(agent(agent.getKey()), agent.getValue().text());
        }
    }

    void writeFinalConfigs(PollingHosts hosts) throws IOException {
        writeFinalConfigs(hosts, hosts.names());
    }

    void writeFinalConfigs(PollingHosts hosts, List<String> names) throws IOException {
        for (String host : names) {
            write(finalConfig(host), hosts.agent(host).config());
        }
    }

    /** Copies the files of a repository, which are the YAML files other than the settings. */
    private static void copyObjects(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (name.endsWith(".yaml") && !name.equals(ServerFiles.SETTINGS)) {
                    write(to.resolve(name), Files.readString(file));
                }
            }
        }
    }

    static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    void writeValues(Map<String, String> values) throws IOException {
        Files.writeString(
                valuesFile(),
                new TreeMap<>(values)
                        .entrySet().stream()
                                .map(entry -> entry.getKey() + "=" + entry.getValue() + "\n")
                                .collect(
                                        Collectors.joining(
                                                "",
                                                "# Test tokens, valid only for database.sql.\n",
                                                "")));
    }

    private Path valuesFile() {
        return directory.resolve("test-tokens.properties");
    }
}
