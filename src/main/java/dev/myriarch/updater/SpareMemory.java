package dev.myriarch.updater;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives back the memory that only a start or an installation has needed. */
final class SpareMemory {
    private static final Path MAPS = Path.of("/proc/self/maps");
    private static final Pattern READ_ONLY_PART_OF_JAVA =
            Pattern.compile("(\\p{XDigit}+)-(\\p{XDigit}+) r-.*/(?:classes\\.jsa|libjvm\\.so)");

    /** Changes no content: a page that is needed again is read again. Linux has it since 5.4. */
    private static final int MADV_PAGEOUT = 21;

    private SpareMemory() {}

    static void release() {
        // The heap shrinks only after a full collection, which an updater at rest never causes.
        System.gc();
        if (!Platform.IS_WINDOWS && Files.exists(MAPS)) {
            pageOut();
        }
    }

    @SuppressWarnings("restricted") // Java has no other way to ask for it.
    private static void pageOut() {
        try {
            Linker linker = Linker.nativeLinker();
            MethodHandle madvise =
                    linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("madvise"),
                            FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT));
            for (String line : Files.readAllLines(MAPS, StandardCharsets.ISO_8859_1)) {
                Matcher part = READ_ONLY_PART_OF_JAVA.matcher(line);
                if (part.matches()) {
                    long start = Long.parseUnsignedLong(part.group(1), 16);
                    long end = Long.parseUnsignedLong(part.group(2), 16);
                    // Where the kernel refuses, the pages stay until it needs them.
                    int _ = (int) madvise.invokeExact(start, end - start, MADV_PAGEOUT);
                }
            }
        } catch (Throwable failure) {
            System.getLogger("dev.myriarch.updater")
                    .log(System.Logger.Level.DEBUG, "spare memory was not given back", failure);
        }
    }
}
