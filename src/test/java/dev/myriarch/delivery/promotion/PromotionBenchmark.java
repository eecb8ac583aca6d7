package dev.myriarch.delivery.promotion;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.Locale;

/**
 * Measures the CPU time of one pass over waiting commits: marks, soaks, the decision, all stages
 * and the notifications. Each commit inserts a list element and changes two settings, one of them
 * per host. See {@code scripts/bench/promotion}.
 */
final class PromotionBenchmark {
    private static final int PASSES = 21;

    private PromotionBenchmark() {}

    static void main(String[] arguments) {
        int commits =
                arguments.length > 0 ? Integer.parseInt(arguments[0]) : CommitRules.MAX_PENDING;
        RenderedPromotion run = new RenderedPromotion(3, 20);
        for (int number = 0; number < commits; number++) {
            run.list.addFirst("processor" + number);
            run.shared.put("perHost", "v" + number);
            run.commit(run.shared, "plain", "v" + number);
        }
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        double[] millis = new double[PASSES];
        for (int pass = 0; pass < PASSES; pass++) {
            long start = threads.getCurrentThreadCpuTime();
            Promotion next = run.decide();
            if (Stages.waiting(next).size() != commits
                    || !PromotionEvent.between(run.promotion, next).isEmpty()) {
                throw new IllegalStateException("not all commits are waiting");
            }
            millis[pass] = (threads.getCurrentThreadCpuTime() - start) / 1e6;
        }
        Arrays.sort(millis);
        System.out.printf(
                Locale.ROOT,
                "a pass over %d waiting commits: median %.1f ms of CPU, slowest of %d %.1f ms%n",
                commits,
                millis[PASSES / 2],
                PASSES,
                millis[PASSES - 1]);
    }
}
