package dev.myriarch.bench.loss;

import java.util.BitSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Numbers the records of one source, and counts those that arrive whole. Thread-safe. */
final class Records {
    private final String source;
    private final Pattern pattern;
    private final BitSet owed = new BitSet();
    private final BitSet arrived = new BitSet();
    private int next;
    private int duplicated;

    /** {@code owed} counts what was written to the file or acknowledged. */
    record Tally(int owed, int lost, int duplicated) {
        /** Within five standard deviations, which for 100 % means that none is lost. */
        boolean hasKept(int percent) {
            double share = percent / 100.0;
            return Math.abs(owed - lost - share * owed)
                    <= 5 * Math.sqrt(owed * share * (1 - share));
        }
    }

    record Numbered(int number, String text) {}

    Records(String source) {
        this.source = source;
        pattern = Pattern.compile("<" + source + "-(\\d+)-(\\d+):(x*+)>");
    }

    synchronized Numbered next(int padding) {
        int number = next++;
        return new Numbered(
                number, "<%s-%d-%d:%s>".formatted(source, number, padding, "x".repeat(padding)));
    }

    /** From now on the record is lost unless it arrives. */
    synchronized void owe(Numbered record) {
        owed.set(record.number());
    }

    synchronized void findIn(String request) {
        Matcher found = pattern.matcher(request);
        while (found.find()) {
            if (found.end(3) - found.start(3) == Integer.parseInt(found.group(2))) {
                int number = Integer.parseInt(found.group(1));
                duplicated += arrived.get(number) ? 1 : 0;
                arrived.set(number);
            }
        }
    }

    synchronized Tally tally() {
        BitSet lost = (BitSet) owed.clone();
        lost.andNot(arrived);
        return new Tally(owed.cardinality(), lost.cardinality(), duplicated);
    }
}
