package dev.myriarch.updater.storage;

import dev.myriarch.lib.base.output.ByteRates;
import dev.myriarch.lib.base.output.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renames the damaged files in a directory of {@code file_storage}, so that the collector creates
 * new ones. It deletes nothing, and needs no free space.
 */
public final class StorageCheck {
    private static final Pattern OF_COMPONENT =
            Pattern.compile("(?:exporter|receiver|processor|connector|extension)_.*_.*");

    /**
     * The collector's own {@code recreate} uses the second suffix. An operator may compress the
     * file.
     */
    private static final Pattern SET_ASIDE =
            Pattern.compile(OF_COMPONENT.pattern() + "\\.\\d{4}.*\\.(?:damaged|backup)(?:\\..*)?");

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    private StorageCheck() {}

    /**
     * @param setAside now or earlier
     * @param passed the files in which the check found no damage
     */
    public record Result(List<Path> setAside, List<Path> passed, int checked, int failed) {}

    /**
     * @param log gets a line for each file that is renamed, or that cannot be read or renamed
     */
    public static Result run(Path directory, Instant now, Consumer<String> log) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(directory)) {
            files = all.filter(each -> matches(OF_COMPONENT, each)).sorted().toList();
        }
        List<Path> setAside =
                new ArrayList<>(files.stream().filter(StorageCheck::isSetAside).toList());
        List<Path> inUse = files.stream().filter(each -> !setAside.contains(each)).toList();
        List<Path> passed = new ArrayList<>();
        int failed = 0;
        for (Path file : inUse) {
            try {
                if (BoltFile.isDamaged(file)) {
                    Path renamed = Files.move(file, Path.of(newName(file, now)));
                    setAside.addFirst(renamed);
                    log.accept("set a damaged file aside: " + describe(renamed));
                } else {
                    passed.add(file);
                }
            } catch (IOException e) {
                failed++;
                log.accept("cannot check or rename %s: %s".formatted(file, e));
            }
        }
        return new Result(setAside, passed, inUse.size() - failed, failed);
    }

    /**
     * The command that sets this one file aside, for PowerShell or a POSIX shell. It overwrites
     * nothing.
     */
    public static String command(Path file, Instant now, boolean forPowerShell) {
        Path absolute = file.toAbsolutePath();
        return Stream.of(absolute.toString(), newName(absolute, now))
                // PowerShell also ends a string at a typographic quote.
                .map(path ->
                        forPowerShell
                                ? "'" + path.replaceAll("['‘’‚‛]", "$0$0") + "'"
                                : ShellWords.quote(path))
                .collect(
                        Collectors.joining(
                                " ", forPowerShell ? "Move-Item -LiteralPath " : "mv -n ", ""));
    }

    private static String newName(Path file, Instant now) {
        return file + "." + TIME.format(now) + ".damaged";
    }

    static boolean isSetAside(Path file) {
        return matches(SET_ASIDE, file);
    }

    static String describe(Path file) throws IOException {
        return "%s (%s)".formatted(file, ByteRates.size((double) Files.size(file)));
    }

    private static boolean matches(Pattern name, Path file) {
        return name.matcher(String.valueOf(file.getFileName())).matches()
                && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
    }
}
