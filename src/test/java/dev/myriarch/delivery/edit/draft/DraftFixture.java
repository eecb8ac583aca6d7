package dev.myriarch.delivery.edit.draft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.edit.yaml.SourceFile;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.diff.LineDiff;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.repo.RepositoryFiles;
import dev.myriarch.testing.PastedCopy;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A repository on disk with a draft, edited with the requests of the page. */
public final class DraftFixture {
    public static final String BLUEPRINT = "blueprints/linux-host.yaml";
    public static final String FLEET = "fleets/linux-hosts.yaml";

    public final Path root;
    public final StringWriter printed = new StringWriter();
    public final CliContext cli;
    public Draft draft;

    private DraftFixture(Path folder, String fleet) {
        root = folder.resolve("gitops");
        cli =
                new CliContext(
                        new PrintWriter(printed),
                        new PrintWriter(printed),
                        InputStream.nullInputStream(),
                        false,
                        folder,
                        Map.of(
                                "PATH",
                                String.valueOf(System.getenv("PATH")),
                                "GIT_CONFIG_NOSYSTEM",
                                "1",
                                "GIT_AUTHOR_NAME",
                                "Ada",
                                "GIT_COMMITTER_NAME",
                                "Ada",
                                "EMAIL",
                                "ada@example.org"));
        draft = Draft.open(RepositoryFiles.read(cli, root), fleet, Optional.empty());
    }

    public static DraftFixture starter(Path folder) {
        assertThat(CommandRun.in(folder, "init").exitCode()).isZero();
        return new DraftFixture(folder, "linux-hosts");
    }

    public static DraftFixture teams(Path folder) throws IOException {
        Path example = Path.of("examples/teams");
        try (Stream<Path> files = Files.walk(example)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                CommandRun.write(
                        folder, "gitops/" + example.relativize(file), Files.readString(file));
            }
        }
        return new DraftFixture(folder, "web-production");
    }

    public static Value yaml(String text) {
        return YamlReader.read(text, YamlLimits.defaults()).getFirst().toValue();
    }

    public void apply(String operation) {
        draft = draft.apply(yaml("{" + operation + "}"), new ShownFields(List.of()));
    }

    public void add(String entry, String values) {
        apply("type: add, pipeline: logs, entry: %s, values: {%s}".formatted(entry, values));
    }

    /** Pastes the entry as a fragment into the files on disk. */
    void paste(String words) {
        PastedCopy.add(root, "linux-host", words.split(" "));
        refresh();
    }

    void move(String step, int to) {
        apply("type: move, pipeline: logs, step: %s, to: %d".formatted(step, to));
    }

    public void remove(String step) {
        apply("type: remove, pipeline: logs, step: " + step);
    }

    void editYaml(String file, String old, String replacement) {
        String text = text(file).replace("\r", "");
        draft =
                draft.apply(
                        Value.ofTexts(
                                Map.of(
                                        "type",
                                        "yaml",
                                        "file",
                                        file,
                                        "before",
                                        text,
                                        "text",
                                        text.replace(old, replacement))),
                        new ShownFields(List.of()));
    }

    /** As the user's own editor does. */
    public void editOnDisk(String file, String old, String replacement) throws IOException {
        assertThat(onDisk(file)).contains(old);
        Files.writeString(root.resolve(file), onDisk(file).replace(old, replacement));
        refresh();
    }

    public void refresh() {
        draft = draft.on(RepositoryFiles.read(cli, root));
    }

    /** Writes the draft's files, and starts an empty draft. */
    public void flush() throws IOException {
        for (RepositoryFile file : draft.changes().files()) {
            Files.createDirectories(root.resolve(file.path()).resolveSibling(""));
            Files.write(root.resolve(file.path()), file.content());
        }
        open(draft.after().orElseThrow().fleet().name());
    }

    public void open(String fleet) {
        draft = Draft.open(RepositoryFiles.read(cli, root), fleet, Optional.empty());
    }

    public String onDisk(String file) throws IOException {
        return Files.readString(root.resolve(file));
    }

    String text(String file) {
        return new SourceFile(draft.files().orElseThrow().file(file)).text();
    }

    List<String> processors() {
        return draft.after().orElseThrow().processors("logs");
    }

    List<String> changedLines(String file) throws IOException {
        return LineDiff.lines(onDisk(file).lines().toList(), text(file).lines().toList()).stream()
                .filter(each -> each.sign() != ' ')
                .map(each -> each.sign() + each.text().strip())
                .toList();
    }
}
