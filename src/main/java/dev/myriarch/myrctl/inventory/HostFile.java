package dev.myriarch.myrctl.inventory;

import dev.myriarch.lib.base.TextDecoder;
import dev.myriarch.lib.base.TextException;
import dev.myriarch.lib.base.Value;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The hosts of a CSV file or an Ansible inventory.
 *
 * @param hosts with distinct names
 * @param notes what was skipped or assumed
 */
public record HostFile(List<Host> hosts, List<String> notes) {
    public static final int MAX_BYTES = 32 << 20;
    static final int MAX_HOSTS = 200_000;

    private static final Pattern INI_SECTION =
            Pattern.compile("(?m)^\\h*\\[[^\\]\\s]+]\\h*([#;].*)?$");
    private static final Pattern YAML_START =
            Pattern.compile("---.*|\\{.*|[^\\s,;]+:(\\s+[#{&].*)?");

    public HostFile {
        hosts = List.copyOf(hosts);
        notes = List.copyOf(notes);
    }

    /**
     * @param values by column or variable; a scalar is the text as it is written
     */
    public record Host(String name, int line, Map<String, Value> values) {
        public Host {
            values = Map.copyOf(values);
        }
    }

    public enum Format {
        CSV,
        INI,
        YAML
    }

    /**
     * @param format empty to detect it
     * @param hostColumn of a CSV file; empty to detect it
     * @throws HostFileException when the content cannot be read, or has no hosts
     */
    public static HostFile read(
            String fileName, byte[] content, Optional<Format> format, Optional<String> hostColumn) {
        List<String> notes = new ArrayList<>();
        // macOS can save an accent apart from its letter, and pasted text has no-break spaces.
        String text =
                Normalizer.normalize(decode(content), Normalizer.Form.NFC)
                        .replace('\u00a0', ' ')
                        .replace("\r\n", "\n")
                        .replace('\r', '\n');
        Format chosen =
                format.or(() -> hostColumn.map(_ -> Format.CSV))
                        .or(() -> byExtension(fileName))
                        .orElseGet(() -> byContent(text));
        List<Host> hosts =
                switch (chosen) {
                    case CSV -> CsvHosts.read(text, hostColumn, notes);
                    case INI -> AnsibleIni.read(text, notes).hosts();
                    case YAML -> AnsibleYaml.read(text).hosts();
                };
        if (hosts.isEmpty()) {
            throw new HostFileException(0, "the file has no hosts");
        }
        return new HostFile(hosts, notes);
    }

    static HostFileException tooManyHosts(int line) {
        return new HostFileException(
                line,
                "there are more than %d hosts; describe large groups with a selector instead"
                        .formatted(MAX_HOSTS));
    }

    private static String decode(byte[] content) {
        if (content.length > MAX_BYTES) {
            throw new HostFileException(
                    0,
                    "the file is larger than %d MiB; split it, or remove columns"
                            .formatted(MAX_BYTES >> 20));
        }
        String start =
                new String(content, 0, Math.min(4, content.length), StandardCharsets.ISO_8859_1);
        if (start.equals("PK\3\4") || start.equals("\u00d0\u00cf\u0011\u00e0")) {
            throw new HostFileException(
                    0,
                    "this is a spreadsheet workbook; save the sheet as \"CSV UTF-8\" and import that");
        }
        try {
            return TextDecoder.decode(content);
        } catch (TextException e) {
            throw new HostFileException(0, e.located() + " (\"CSV UTF-8\" in Excel)");
        }
    }

    private static Optional<Format> byExtension(String fileName) {
        return switch (fileName.substring(fileName.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT)) {
            case "csv", "tsv" -> Optional.of(Format.CSV);
            case "ini" -> Optional.of(Format.INI);
            case "yaml", "yml", "json" -> Optional.of(Format.YAML);
            default -> Optional.empty();
        };
    }

    private static Format byContent(String text) {
        String first =
                text.lines()
                        .map(String::strip)
                        .filter(line ->
                                !line.isEmpty() && !line.startsWith("#") && !line.startsWith(";"))
                        .findFirst()
                        .orElse("");
        if (YAML_START.matcher(first).matches()) {
            return Format.YAML;
        }
        return INI_SECTION.matcher(text).find() || !CsvHosts.hasHeader(text)
                ? Format.INI
                : Format.CSV;
    }

    /** A name in lower case with only its letters and digits, to compare names as people do. */
    static String looseName(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
    }
}
