package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.TestDatabase;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Starts the programs of a release or of the current build. */
record Build(String classPath) {
    static final String MYRCTL = "dev.myriarch.myrctl.Myrctl";
    static final Duration TIMEOUT = Duration.ofMinutes(2);
    static final Build CURRENT = new Build(System.getProperty("java.class.path"));

    ProcessUnderTest start(Path directory, String mainClass, String... arguments) {
        return start(directory, Map.of(), mainClass, arguments);
    }

    ProcessUnderTest start(
            Path directory,
            Map<String, String> environment,
            String mainClass,
            String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx256m"));
        command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-cp", classPath, mainClass));
        command.addAll(List.of(arguments));
        return ProcessUnderTest.start(command, directory, environment);
    }

    /** Runs a command that must succeed, and returns its standard output. */
    List<String> run(Path directory, String mainClass, String... arguments) {
        try (ProcessUnderTest process = start(directory, mainClass, arguments)) {
            assertThat(process.awaitEnd(TIMEOUT))
                    .as("%s %s", process.output(), process.errors())
                    .isZero();
            return process.output();
        }
    }

    /** The current build runs in this process, which saves a second for each command. */
    CommandRun myrctl(Path directory, Map<String, String> environment, String... arguments) {
        if (equals(CURRENT)) {
            return CommandRun.in(directory, environment, arguments);
        }
        try (ProcessUnderTest process = start(directory, environment, MYRCTL, arguments)) {
            return new CommandRun(
                    process.awaitEnd(TIMEOUT),
                    String.join("\n", process.output()),
                    String.join("\n", process.errors()));
        }
    }

    static String dsn(TestDatabase database) {
        DatabaseUrl url = database.url();
        return "postgres://%s:%s@%s/%s"
                .formatted(
                        URLEncoder.encode(url.user(), StandardCharsets.UTF_8),
                        URLEncoder.encode(url.password().reveal(), StandardCharsets.UTF_8),
                        url.hosts(),
                        url.database());
    }
}
