package dev.myriarch.myrctl.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whatever can be done through the API can be done in the browser and in the terminal. */
class ActionParityTest {
    private static final Path WEB = Path.of("web/src");
    private static final Path COMMANDS = Path.of("src/main/java/dev/myriarch/myrctl/server");
    private static final Pattern OPERATION =
            Pattern.compile("\\b(?:Operation|\\w+View)\\.([A-Z_]+)\\b");
    private static final Pattern CALL = Pattern.compile("post\\(\\s*['`](/[^'`]+)['`]");

    /** Parts of addresses that the code of the UI fills in. */
    private static final Pattern FILLED = Pattern.compile("\\$\\{\\w+}$");

    private static Set<String> contract() {
        return Arrays.stream(Operation.values())
                .map(Operation::pattern)
                .filter(pattern -> pattern.contains("/actions/"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void theCommandLineHasEveryAction() throws IOException {
        Set<String> found = new TreeSet<>();
        try (Stream<Path> server = Files.walk(COMMANDS);
                Stream<Path> recovery = Files.walk(COMMANDS.resolveSibling("recovery"))) {
            for (Path file :
                    Stream.concat(server, recovery).filter(Files::isRegularFile).toList()) {
                OPERATION
                        .matcher(Files.readString(file))
                        .results()
                        .map(name -> Operation.valueOf(name.group(1)).pattern())
                        .forEach(found::add);
            }
        }
        assertThat(found).containsAll(contract());
    }

    @Test
    void theWebUiHasEveryAction() throws IOException {
        Set<String> found = new TreeSet<>();
        try (Stream<Path> files = Files.walk(WEB)) {
            for (Path file : files.filter(ActionParityTest::isSource).toList()) {
                String text = Files.readString(file);
                CALL.matcher(text)
                        .results()
                        .map(call -> call.group(1))
                        .flatMap(address -> actions(address, text).stream())
                        .forEach(found::add);
            }
        }
        assertThat(found).containsExactlyInAnyOrderElementsOf(contract());
    }

    private static boolean isSource(Path file) {
        String name = file.getFileName().toString();
        return name.matches(".*\\.tsx?") && !name.contains(".test.") && !name.equals("schema.d.ts");
    }

    /** An address that ends with a name of the code stands for the names that the file quotes. */
    private static List<String> actions(String address, String file) {
        if (!address.contains("/actions/")) {
            return List.of();
        }
        if (!FILLED.matcher(address).find()) {
            return List.of(address);
        }
        String base = FILLED.matcher(address).replaceFirst("");
        return Pattern.compile("'([a-z-]+)'")
                .matcher(file)
                .results()
                .map((MatchResult quoted) -> base + quoted.group(1))
                .filter(contract()::contains)
                .toList();
    }
}
