package dev.myriarch.bench.verdicts;

import dev.myriarch.lib.base.Value;
import java.util.List;

/**
 * One kind of data on a host, and where it must arrive.
 *
 * @param via an OTLP signal, {@code file} or {@code scrape}
 * @param text follows the number of each item; of a scraped source, the name of one of its metrics
 * @param to destinations before and after the change
 * @param added destinations only after it
 */
record Source(
        String name, String via, String text, Pace pace, List<String> to, List<String> added) {

    /**
     * @param rate mean items a second, outside bursts
     * @param every seconds between two batches
     * @param burstEvery seconds between two bursts of three seconds; 0 for none
     */
    record Pace(double rate, int every, int burstEvery, double burstFactor) {}

    static Source of(String name, Value fields) {
        return new Source(
                name,
                Case.text(fields.at("via")),
                Case.text(fields.at("text")),
                new Pace(
                        Case.number(fields.at("rate"), 0),
                        (int) Case.number(fields.at("every"), 1),
                        (int) Case.number(fields.at("burst").at("every"), 0),
                        Case.number(fields.at("burst").at("factor"), 1)),
                fields.at("to").textsOrEmpty(),
                fields.at("added").textsOrEmpty());
    }

    boolean isScraped() {
        return via.equals("scrape");
    }

    boolean isFile() {
        return via.equals("file");
    }
}
