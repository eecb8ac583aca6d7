package dev.myriarch.agent.drift;

import dev.myriarch.agent.ConfigProof;
import dev.myriarch.agent.ConfigProof.Difference;
import dev.myriarch.agent.ConfigProof.Result;
import dev.myriarch.domain.ConfigHash;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the mismatches of one comparison and derives its result. Confined to that comparison.
 */
final class ConfigProofBuilder {
    private static final int MAX_LISTED = 50;
    private static final int MAX_TEXT = 200;

    private final List<Difference> differences = new ArrayList<>();
    private final List<Difference> unsure = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();

    ConfigProof build(ConfigHash offer, ConfigHash report) {
        List<String> absent = leftOut.stream().limit(MAX_LISTED).toList();
        if (!differences.isEmpty()) {
            List<Difference> listed = differences.stream().limit(MAX_LISTED).toList();
            return new ConfigProof(Result.DIFFERS, offer, report, listed, absent);
        }
        if (unsure.isEmpty()) {
            Result result = absent.isEmpty() ? Result.VERIFIED : Result.LEFT_OUT;
            return new ConfigProof(result, offer, report, List.of(), absent);
        }
        Difference first = unsure.getFirst();
        String reason =
                "the collector may have respelt %s%s: offered \"%s\", reported \"%s\""
                        .formatted(
                                first.path(),
                                unsure.size() > 1
                                        ? " and %d more".formatted(unsure.size() - 1)
                                        : "",
                                first.offered(),
                                first.reported());
        return new ConfigProof(
                Result.UNKNOWN, offer, report, List.of(), absent, reason, ConfigProof.RULES);
    }

    void leftOut(ConfigPath path) {
        leftOut.add(cut(path.text()));
    }

    int differenceCount() {
        return differences.size();
    }

    /** The differences after the first {@code count} are not certain after all. */
    void doubtDifferencesFrom(int count) {
        List<Difference> doubted = differences.subList(count, differences.size());
        unsure.addAll(doubted);
        doubted.clear();
    }

    void note(ValueMatch match, ConfigPath path, String offered, String reported) {
        if (match != ValueMatch.SAME) {
            (match == ValueMatch.DIFFERENT ? differences : unsure)
                    .add(new Difference(cut(path.text()), cut(offered), cut(reported)));
        }
    }

    private static String cut(String text) {
        return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT - 1) + "…";
    }
}
