package dev.myriarch.delivery.catalogue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The manual's table of what is masked.
 *
 * @param places whether each is masked, by its words in the table
 */
record MaskingTable(Map<String, Boolean> places, List<Form> forms) {
    static final Path PAGE = Path.of("docs/reference/masking.md");

    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| (\\w+) \\| (.*) \\| (yes|no) \\|$");
    private static final Pattern EXAMPLE = Pattern.compile("`([^`]+)`");
    private static final Pattern PLACEHOLDER = Pattern.compile("VALUE|NUMBER");
    private static final Pattern DIGITS_AND_SEPARATORS =
            Pattern.compile("\\d{2}[\\da-f .:-]{6,}\\d{3}");

    /**
     * @param kind a choice of find, or fields, or patterns
     */
    record Form(String kind, String example, boolean isMasked) {
        /** The example with random values. */
        Planted draw(Random random) {
            List<String> needles = new ArrayList<>();
            String text =
                    PLACEHOLDER
                            .matcher(example)
                            .replaceAll(match -> {
                                needles.add(
                                        match.group().equals("VALUE")
                                                ? "Z"
                                                        + characters(
                                                                random,
                                                                "ABCDEFGHJKLMNPQRSTUVWXYZ23456789",
                                                                15)
                                                : "7" + characters(random, "0123456789", 8));
                                return needles.getLast();
                            });
            if (needles.isEmpty()) {
                text =
                        DIGITS_AND_SEPARATORS
                                .matcher(example)
                                .replaceFirst(match -> {
                                    String value = vary(match.group(), random);
                                    needles.add(value.substring(0, 8));
                                    needles.add(value.substring(value.length() - 7));
                                    return value;
                                });
            }
            return new Planted(this, text, needles);
        }

        /** Keeps what tells the kind: the start, the separators, and the hundreds of an octet. */
        private static String vary(String value, Random random) {
            return value.substring(0, 4)
                    + Pattern.compile("(?<=\\d)\\d(?!\\d)")
                            .matcher(value.substring(4))
                            .replaceAll(_ -> Integer.toString(random.nextInt(10)));
        }

        private static String characters(Random random, String alphabet, int count) {
            return random.ints(count, 0, alphabet.length())
                    .mapToObj(each -> alphabet.substring(each, each + 1))
                    .collect(Collectors.joining());
        }
    }

    /**
     * @param needles parts of the text, none of which may be exported
     */
    record Planted(Form form, String text, List<String> needles) {}

    static MaskingTable read() throws IOException {
        Map<String, Boolean> places = new LinkedHashMap<>();
        List<Form> forms = new ArrayList<>();
        ROW.matcher(Files.readString(PAGE))
                .results()
                .forEach(row -> {
                    boolean isMasked = row.group(3).equals("yes");
                    if (row.group(1).equals("place")) {
                        places.put(row.group(2), isMasked);
                    } else {
                        EXAMPLE.matcher(row.group(2).replaceFirst("^With `[^`]+`:", ""))
                                .results()
                                .forEach(each ->
                                        forms.add(new Form(row.group(1), each.group(1), isMasked)));
                    }
                });
        return new MaskingTable(places, forms);
    }

    List<Form> masked(List<String> kinds) {
        return forms.stream().filter(each -> each.isMasked && kinds.contains(each.kind)).toList();
    }
}
