package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.delivery.rollout.analysis.generated.Pipelines.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * What the items of a source consist of on each host: the services that produce them, and the share
 * that a condition such as "is a debug record" matches. Both differ between hosts and over time.
 *
 * @param median the share that matches on a typical host
 * @param spread standard deviation over the hosts of the logarithm of the odds of a match. With
 *     0.85, a filter that keeps 75% of a typical host's items keeps 56 to 88% on two hosts in three
 * @param rareShare of the items of a host that runs {@link #RARE_SERVICE}
 */
record DataMix(long seed, double median, double spread, double rareShare) {
    /** It runs on every third host. The services with lower numbers run on all. */
    static final int RARE_SERVICE = 3;

    /**
     * Standard deviations of logarithms: of a service's volume or odds, and of the odds over time.
     */
    private static final double SERVICE_SPREAD = 0.5;

    private static final double DRIFT = 0.3;

    /**
     * The items of one service.
     *
     * @param share of the source's items
     * @param matching share of its own items
     */
    record Part(int service, double share, double matching) {}

    static DataMix draw(Draws draws) {
        return new DataMix(
                draws.seed(),
                draws.between(0.05, 0.7),
                draws.between(0.3, 1.2),
                draws.between(0.3, 0.7));
    }

    static boolean hasRareService(int host) {
        return host % 3 == 0;
    }

    /** The bursts of a host come from one service, so they change the mix too. */
    List<Part> parts(int host, Source source, double from, double to) {
        long own = seed + 7_919L * (host + 1);
        double[] volumes = new double[RARE_SERVICE + 1];
        for (int service = 0; service < RARE_SERVICE; service++) {
            volumes[service] = Math.exp(SERVICE_SPREAD * Traffic.bell(own + 10, service));
        }
        if (hasRareService(host)) {
            volumes[RARE_SERVICE] = DoubleStream.of(volumes).sum() * rareShare / (1 - rareShare);
        }
        volumes[(int) (RARE_SERVICE * Draws.fixed(own, 0))] +=
                DoubleStream.of(volumes).sum() * source.traffic().burstExcess(host, from, to);

        double total = DoubleStream.of(volumes).sum();
        double drift =
                source.traffic().shape() == Traffic.Shape.SCRAPE
                        ? 0
                        : Traffic.drift(own + 20, from);
        double hostOdds =
                median
                        / (1 - median)
                        * Math.exp(spread * Traffic.bell(own + 30, 0) + DRIFT * drift);
        List<Part> parts = new ArrayList<>();
        for (int service = 0; service < volumes.length; service++) {
            double odds = hostOdds * Math.exp(SERVICE_SPREAD * Traffic.bell(seed, service));
            parts.add(new Part(service, volumes[service] / total, odds / (1 + odds)));
        }
        return parts;
    }
}
