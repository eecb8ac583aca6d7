package dev.myriarch.fleet.agent.drift;

import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.fleet.agent.ConfigProof.Difference;
import dev.myriarch.fleet.agent.ConfigProof.Result;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects the mismatches of one comparison and derives its result. Confined to that comparison.
 */
final class ConfigProofBuilder {
    private static final int MAX_LISTED = 50;
    private static final int MAX_TEXT = 200;

    private final List<Mismatch> differences = new ArrayList<>();
    private final List<Mismatch> unsure = new ArrayList<>();
    private final List<ConfigPath> leftOut = new ArrayList<>();
    private final Map<ConfigPath, ScalarListMatcher.Pairing> lists = new HashMap<>();

    private record Mismatch(ConfigPath path, Difference difference) {}

    DriftFindings findings(ConfigHash offer, ConfigHash report) {
        Map<ConfigPath, ValueMatch> mismatches = new HashMap<>();
        unsure.forEach(each -> mismatches.put(each.path(), ValueMatch.UNSURE));
        differences.forEach(each -> mismatches.put(each.path(), ValueMatch.DIFFERENT));
        return new DriftFindings(build(offer, report), mismatches, Set.copyOf(leftOut), lists);
    }

    private ConfigProof build(ConfigHash offer, ConfigHash report) {
        List<String> absent =
                leftOut.stream().limit(MAX_LISTED).map(path -> cut(path.text())).toList();
        if (!differences.isEmpty()) {
            List<Difference> listed =
                    differences.stream().limit(MAX_LISTED).map(Mismatch::difference).toList();
            return new ConfigProof(Result.DIFFERS, offer, report, listed, absent);
        }
        if (unsure.isEmpty()) {
            Result result = absent.isEmpty() ? Result.VERIFIED : Result.LEFT_OUT;
            return new ConfigProof(result, offer, report, List.of(), absent);
        }
        Difference first = unsure.getFirst().difference();
        String reason =
                "the collector may have respelt %s%s: desired \"%s\", reported \"%s\""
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
        leftOut.add(path);
    }

    void paired(ConfigPath path, ScalarListMatcher.Pairing pairing) {
        lists.put(path, pairing);
    }

    int differenceCount() {
        return differences.size();
    }

    /** The differences after the first {@code count} are not certain after all. */
    void doubtDifferencesFrom(int count) {
        List<Mismatch> doubted = differences.subList(count, differences.size());
        unsure.addAll(doubted);
        doubted.clear();
    }

    void note(ValueMatch match, ConfigPath path, String offered, String reported) {
        if (match != ValueMatch.SAME) {
            (match == ValueMatch.DIFFERENT ? differences : unsure)
                    .add(
                            new Mismatch(
                                    path,
                                    new Difference(cut(path.text()), cut(offered), cut(reported))));
        }
    }

    static String cut(String text) {
        return Ellipsis.atEnd(text, MAX_TEXT);
    }
}
