package dev.myriarch.bench.verdicts;

import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Map;

/**
 * One kind of data on a host, and where it must arrive.
 *
 * @param via an OTLP signal, {@code file} or {@code scrape}
 * @param text follows the number of each item; of a scraped source, the name of one of its metrics
 * @param to destinations before and after the change
 * @param added destinations only after it
 * @param share of its items that a sampler is to keep after the change
 */
record Source(
        String name,
        String via,
        String text,
        Pace pace,
        List<String> to,
        List<String> added,
        double share,
        Sender sender) {

    /**
     * How an OTLP source sends.
     *
     * @param loopback the last byte of the loopback address to which it connects
     * @param resource its attributes; an empty value is left out
     * @param writesFile whether its file gets the same items
     */
    record Sender(int loopback, int severity, Map<String, String> resource, boolean writesFile) {
        static final Sender PLAIN = new Sender(1, 9, Map.of(), false);
    }

    /**
     * @param rate mean items a second, outside bursts
     * @param every seconds between two batches
     * @param burstEvery seconds between two bursts of three seconds; 0 for none
     * @param isRandom bursts start at random, and {@code burstEvery} is their mean distance
     */
    record Pace(double rate, int every, int burstEvery, double burstFactor, boolean isRandom) {}

    static Source of(String name, Value fields) {
        return new Source(
                name,
                Case.text(fields.at("via")),
                Case.text(fields.at("text")),
                new Pace(
                        Case.number(fields.at("rate"), 0),
                        (int) Case.number(fields.at("every"), 1),
                        (int) Case.number(fields.at("burst").at("every"), 0),
                        Case.number(fields.at("burst").at("factor"), 1),
                        fields.at("burst").at("random").equals(Value.of(true))),
                fields.at("to").textsOrEmpty(),
                fields.at("added").textsOrEmpty(),
                Case.number(fields.at("share"), 1),
                new Sender(
                        (int) Case.number(fields.at("loopback"), Sender.PLAIN.loopback()),
                        (int) Case.number(fields.at("severity"), Sender.PLAIN.severity()),
                        Map.of(
                                "host.name",
                                Case.text(fields.at("hostName")),
                                "service.name",
                                Case.text(fields.at("service"))),
                        fields.at("writesFile").equals(Value.of(true))));
    }

    boolean isScraped() {
        return via.equals("scrape");
    }

    boolean isFile() {
        return via.equals("file");
    }
}
