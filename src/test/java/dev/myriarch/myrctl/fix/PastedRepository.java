package dev.myriarch.myrctl.fix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.TestRepository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A repository that the {@code myrctl} of 0.7.0 has written; see
 * scripts/tools/paste-released-entries.
 */
public record PastedRepository(List<RepositoryFile> files) {
    private static final Path ROOT =
            Path.of("src/test/resources/dev/myriarch/myrctl/fix/pasted-by-0.7.0");

    /**
     * @param name shop, all, plain, steps or kubernetes
     */
    public static PastedRepository of(String name) {
        Path directory = ROOT.resolve(name);
        try (Stream<Path> paths = Files.walk(directory)) {
            List<RepositoryFile> files = new ArrayList<>();
            for (Path file : paths.filter(Files::isRegularFile).sorted().toList()) {
                files.add(
                        file(
                                directory.relativize(file).toString().replace('\\', '/'),
                                Files.readString(file).replace("\r\n", "\n")));
            }
            return new PastedRepository(files);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Edits every file. */
    public PastedRepository map(UnaryOperator<String> edit) {
        return new PastedRepository(
                files.stream().map(each -> file(each.path(), edit.apply(text(each)))).toList());
    }

    /** Replaces a text that some file has. */
    public PastedRepository replace(String old, String next) {
        assertThat(files).as(old).anyMatch(each -> text(each).contains(old));
        return map(text -> text.replace(old, next));
    }

    public PastedRepository object(String kind, String name, String spec) {
        return new PastedRepository(new TestRepository(files).object(kind, name, spec).files());
    }

    public Snapshot snapshot() {
        return new TestRepository(files).snapshot();
    }

    public void writeTo(Path directory) {
        files.forEach(each -> CommandRun.write(directory, each.path(), text(each)));
    }

    private static String text(RepositoryFile file) {
        return new String(file.content(), StandardCharsets.UTF_8);
    }

    private static RepositoryFile file(String path, String text) {
        return new RepositoryFile(path, text.getBytes(StandardCharsets.UTF_8));
    }
}
