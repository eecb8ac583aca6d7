package dev.myriarch.delivery.catalogue.loss;

import dev.myriarch.delivery.catalogue.loss.Judge.Promise;
import dev.myriarch.delivery.catalogue.loss.Judge.Share;
import dev.myriarch.lib.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Judges all destinations of a trial, its counter and its scrapers.
 *
 * @param reference as in {@link Judge#expected}
 */
record Verdict(Plan plan, Plan.Trial trial, SortedMap<String, Exported> reference) {
    /**
     * The start of the metrics' names. Scrapes during a full queue are lost, as the manual says.
     */
    private static final Map<String, String> SCRAPED =
            Map.of("host-metrics", "system.", "nginx", "nginx.");

    List<String> faults(Backend backend) {
        List<String> faults = new ArrayList<>();
        List<Exported> main = backend.got(Backend.MAIN);
        // Samplers of traces with one percentage keep the same traces.
        new Judge(
                        reference,
                        logShare(trial.gateway()),
                        Share.of(plan.tracePercent() / 100.0),
                        promise(Backend.MAIN))
                .faults(main)
                .forEach(fault -> faults.add(Backend.MAIN + ": " + fault));
        for (Route route : plan.routes()) {
            new Judge(
                            Judge.byId(logs(route.condition())),
                            logShare(Plan.Gateway.NONE),
                            Share.ALL,
                            promise(route.name()))
                    .faults(backend.got(route.name()))
                    .forEach(fault -> faults.add(route.name() + ": " + fault));
        }
        if (plan.counts()) {
            wrongCount(main).ifPresent(faults::add);
        }
        SCRAPED.forEach((entry, prefix) -> {
            if (plan.has(entry)
                    && main.stream().noneMatch(each -> each.name().startsWith(prefix))) {
                faults.add("no metrics of " + entry);
            }
        });
        trial.temporary()
                .filter(each -> !each.expires() && !backend.gotTemporary(each.probe().signal()))
                .ifPresent(each -> faults.add("no records of the " + each.probe().text()));
        return faults;
    }

    /** Samplers with one name keep the same records, unless a step between them changes those. */
    private Share logShare(Plan.Gateway gateway) {
        double share = plan.logPercent() / 100.0;
        return switch (gateway) {
            case NONE -> Share.of(share);
            case SAME_NAMES -> new Share(share * share, share);
            case OTHER_NAMES -> Share.of(share * share);
        };
    }

    private List<Exported> logs(Route.Condition condition) {
        return reference.values().stream()
                .filter(each -> each.id().startsWith("line") || each.id().startsWith("log"))
                .filter(condition::matches)
                .toList();
    }

    private Promise promise(String destination) {
        boolean isDown = trial.down().equals(Optional.of(destination));
        if (!sourcesRetry()) {
            return isDown ? Promise.AT_MOST_ONCE : Promise.EXACTLY_ONCE;
        }
        return isDown ? Promise.EXACTLY_ONCE : Promise.AT_LEAST_ONCE;
    }

    private boolean sourcesRetry() {
        return trial.down()
                .filter(name ->
                        plan.routes().stream()
                                .noneMatch(each -> each.drops() && each.name().equals(name)))
                .isPresent();
    }

    /** Of the errors that were sent as OTLP. A retry counts again. */
    private Optional<String> wrongCount(List<Exported> main) {
        long errors =
                logs(Route.Condition.ERRORS).stream()
                        .filter(each -> each.id().startsWith("log"))
                        .count();
        long counted =
                main.stream()
                        .filter(each -> each.name().equals(Exported.COUNTER))
                        .filter(each ->
                                Json.write(each.resource())
                                        .contains(
                                                "\"service.name\",\"value\":{\"stringValue\":\""
                                                        + Traffic.SERVICE))
                        .flatMap(each ->
                                each.item().at("sum").at("dataPoints").elementsOrEmpty().stream())
                        .mapToLong(point ->
                                Long.parseLong(Json.write(point.at("asInt")).replace("\"", "")))
                        .max()
                        .orElse(0);
        return counted == errors || (counted > errors && sourcesRetry())
                ? Optional.empty()
                : Optional.of("the counter has %d of %d errors".formatted(counted, errors));
    }
}
