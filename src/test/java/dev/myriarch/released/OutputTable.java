package dev.myriarch.released;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The cells of a table that is printed as aligned columns or as CSV. */
record OutputTable(List<String> columns, List<List<String>> rows) {
    private static final Pattern ALIGNED_HEADER = Pattern.compile("[^a-z]+ {2}[^a-z]+");
    private static final Pattern CSV_HEADER = Pattern.compile("[\\w .]+(,[\\w .]+)+");
    private static final Pattern COLUMN_NAME = Pattern.compile("\\S+( \\S+)*");
    private static final Pattern UNQUOTED_COMMA =
            Pattern.compile(",(?=([^\"]*\"[^\"]*\")*[^\"]*$)");

    /** Empty unless the first line is a header. */
    static Optional<OutputTable> parse(String output) {
        String header = output.lines().findFirst().orElse("");
        if (CSV_HEADER.matcher(header).matches()) {
            return Optional.of(split(output, line -> List.of(UNQUOTED_COMMA.split(line, -1))));
        }
        if (ALIGNED_HEADER.matcher(header).matches()) {
            List<Integer> starts =
                    COLUMN_NAME.matcher(header).results().map(MatchResult::start).toList();
            return Optional.of(split(output, line -> cut(line, starts)));
        }
        return Optional.empty();
    }

    private static OutputTable split(String output, Function<String, List<String>> cells) {
        List<List<String>> lines = output.lines().map(cells).toList();
        return new OutputTable(lines.getFirst(), lines.subList(1, lines.size()));
    }

    private static List<String> cut(String line, List<Integer> starts) {
        List<String> cells = new ArrayList<>();
        for (int i = 0; i < starts.size(); i++) {
            int end =
                    i + 1 < starts.size()
                            ? Math.min(starts.get(i + 1), line.length())
                            : line.length();
            cells.add(line.substring(Math.min(starts.get(i), end), end).strip());
        }
        return cells;
    }
}
