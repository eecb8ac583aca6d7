package dev.myriarch.testing;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Command lines that start a program of this build with little CPU. With {@code
 * -Dtest.aotCache=true} they use the {@link AotCache}, which pays off after about ten starts.
 */
public final class JavaCommand {
    public static final String SERVER = "dev.myriarch.app.Myriarchd";
    public static final String MYRCTL = "dev.myriarch.myrctl.Myrctl";
    public static final String CLASS_PATH = System.getProperty("java.class.path");

    /** Few processes live long enough for C2 or a concurrent garbage collector to pay off. */
    private static final List<String> OPTIONS =
            List.of(
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "-Xmx256m",
                    "--enable-native-access=ALL-UNNAMED");

    private JavaCommand() {}

    public static List<String> of(String mainClass, List<String> arguments) {
        if (!Boolean.getBoolean("test.aotCache")) {
            return custom(CLASS_PATH, options(), mainClass, arguments);
        }
        AotCache cache = AotCache.get();
        // The JVM logs to standard output, which tests parse.
        List<String> options =
                options("-XX:AOTCache=" + cache.file(), "-Xlog:aot=off", "-Xlog:cds=off");
        return custom(cache.classPath(), options, mainClass, arguments);
    }

    /** The same without arguments, quoted for a POSIX shell. */
    public static String forShell(String mainClass) {
        return of(mainClass, List.of()).stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }

    /** The default JVM options, followed by {@code additional}. */
    public static List<String> options(String... additional) {
        List<String> options = new ArrayList<>(OPTIONS);
        options.addAll(List.of(additional));
        return options;
    }

    /** For another build or other JVM options, which the cache would not match. */
    public static List<String> custom(
            String classPath, List<String> options, String mainClass, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        command.addAll(List.of("-cp", classPath, mainClass));
        command.addAll(arguments);
        return command;
    }
}
