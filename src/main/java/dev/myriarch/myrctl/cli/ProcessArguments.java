package dev.myriarch.myrctl.cli;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Recovers the arguments and working directory of a process without a UTF-8 locale. Java then
 * replaces each byte outside ASCII with U+FFFD, and Linux still has the original bytes.
 */
public final class ProcessArguments {
    /** Java cannot open such paths, even when their text is right. */
    public static final String PATH_ADVICE =
            "paths with characters outside ASCII need a UTF-8 locale; set LC_ALL=C.UTF-8";

    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");
    private static final Path WORKING_DIRECTORY = Path.of("/proc/self/cwd");

    private ProcessArguments() {}

    /**
     * @throws CommandException if an argument is neither in the locale's encoding nor in UTF-8
     */
    public static String[] decode(String[] given) {
        String[] decoded = given.clone();
        for (int i = 0; i < given.length; i++) {
            if (isDamaged(given[i])) {
                decoded[i] = original(given, i);
            }
        }
        return decoded;
    }

    static Path workingDirectory() {
        try {
            if (isDamaged(System.getProperty("user.dir"))) {
                return WORKING_DIRECTORY.toRealPath();
            }
        } catch (IOException _) {
            // Only Linux has that link.
        }
        return Path.of("").toAbsolutePath();
    }

    /** Whether the locale can be the reason why a command did not find a file. */
    public static boolean lacksLocale(String[] given) {
        return !"UTF-8".equals(System.getProperty("sun.jnu.encoding"))
                && (isDamaged(System.getProperty("user.dir"))
                        || Stream.of(given).anyMatch(ProcessArguments::isDamaged));
    }

    private static boolean isDamaged(String text) {
        return text.indexOf('\uFFFD') >= 0;
    }

    /** The error does not quote the argument, which can be a secret. */
    private static String original(String[] given, int index) {
        String problem =
                "argument %d is not valid in the locale's encoding or in UTF-8; pass it in UTF-8, with LC_ALL=C.UTF-8"
                        .formatted(index + 1);
        try {
            // Each argument ends with a zero byte. Those of Java come before the program's.
            List<String> all =
                    List.of(
                            Files.readString(COMMAND_LINE, StandardCharsets.ISO_8859_1)
                                    .split("\0", -1));
            int at = all.size() - 1 - given.length + index;
            if (at < 0 || !asciiOf(all.get(at)).equals(asciiOf(given[index]))) {
                throw CommandException.trouble(problem);
            }
            return utf8(all.get(at).getBytes(StandardCharsets.ISO_8859_1));
        } catch (IOException _) {
            throw CommandException.trouble(problem);
        }
    }

    private static String asciiOf(String text) {
        return text.replaceAll("\\P{ASCII}", "");
    }

    private static String utf8(byte[] bytes) throws CharacterCodingException {
        return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    }
}
