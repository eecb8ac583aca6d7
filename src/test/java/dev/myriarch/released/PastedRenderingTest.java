package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.myrctl.cli.CliContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each source and destination renders as a reference to the bytes that it renders as a copy of
 * 0.7.0. The same commands run in both builds; the recording has a hash of the release's renderings
 * for each case. This writes it again:
 *
 * <pre>
 * scripts/tools/run-tests PastedRenderingTest -Dpasted.jar=$(scripts/tools/build-release 81a52f59)
 * </pre>
 */
final class PastedRenderingTest {
    private static final Path RECORDING =
            Path.of("src/test/resources/rendering/pasted-81a52f59.txt");

    @TempDir private Path folder;

    @Test
    void referencesRenderTheBytesOfTheCopies() throws Exception {
        String jar = System.getProperty("pasted.jar", "");
        if (!jar.isEmpty()) {
            record(Path.of(jar));
        }
        List<String> lines = new ArrayList<>();
        for (PastedCase each : PastedCase.all()) {
            Path directory = folder.resolve("references/" + lines.size());
            lines.add(line(each, directory, CommandRun::in));
            assertThat(blueprints(directory))
                    .as(each.name())
                    .doesNotContainPattern(
                            "From the catalogue entry (?!kubernetes-attributes|persistent-queue)")
                    .containsPattern("(sources|destinations):");
        }
        assertThat(lines).containsExactlyElementsOf(Files.readAllLines(RECORDING));
    }

    private void record(Path jar) throws Exception {
        // In this process, because a start of the JVM for each command would take ten minutes.
        try (var release =
                new URLClassLoader(
                        new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
            List<String> lines = new ArrayList<>();
            for (PastedCase each : PastedCase.all()) {
                lines.add(
                        line(
                                each,
                                folder.resolve("copies/" + lines.size()),
                                (directory, arguments) -> myrctl(release, directory, arguments)));
            }
            Files.write(RECORDING, lines);
        }
    }

    private static CommandRun myrctl(ClassLoader release, Path directory, String[] arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        try {
            Class<?> context = release.loadClass(CliContext.class.getName());
            Object cli =
                    Stream.of(context.getConstructors())
                            .filter(each -> each.getParameterCount() == 6)
                            .findFirst()
                            .orElseThrow()
                            .newInstance(
                                    new PrintWriter(out),
                                    new PrintWriter(err),
                                    InputStream.nullInputStream(),
                                    false,
                                    directory,
                                    Map.of());
            Method run =
                    release.loadClass(Build.MYRCTL)
                            .getDeclaredMethod("run", context, String[].class);
            run.setAccessible(true);
            int exitCode = (int) run.invoke(null, cli, arguments);
            return new CommandRun(exitCode, out.toString(), err.toString());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String line(
            PastedCase each, Path directory, BiFunction<Path, String[], CommandRun> myrctl)
            throws IOException {
        Files.createDirectories(directory);
        each.write(directory);
        StringBuilder renderings = new StringBuilder();
        for (String command : each.commands()) {
            CommandRun run = myrctl.apply(directory, command.split(" "));
            assertThat(run.exitCode())
                    .as("%s: %s%n%s", each.name(), command, run.transcript())
                    .isZero();
            if (command.startsWith("render ")) {
                renderings.append(run.out());
            }
        }
        assertThat(renderings).contains("pipelines:");
        return Sha256.hex(renderings.toString().getBytes(StandardCharsets.UTF_8)).substring(0, 16)
                + " "
                + each.name();
    }

    private static String blueprints(Path directory) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.list(directory.resolve("gitops/blueprints"))) {
            for (Path file : files.toList()) {
                text.append(Files.readString(file));
            }
        }
        return text.toString();
    }
}
