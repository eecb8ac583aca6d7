package dev.myriarch.delivery.catalogue.loss;

import dev.myriarch.lib.json.Json;

/**
 * A second destination for logs.
 *
 * @param name of the fragment, and so of the exporter
 * @param entry a line of {@link Entries#DESTINATIONS}
 * @param drops whether it has {@code whenFull=drop}
 */
record Route(String name, String entry, Condition condition, boolean drops) {
    enum Condition {
        ALL(""),
        TEXT(" matches=.=" + Traffic.ROUTED),
        ERRORS(" minSeverity=ERROR");

        private final String parameter;

        Condition(String parameter) {
            this.parameter = parameter;
        }

        boolean matches(Exported record) {
            return switch (this) {
                case ALL -> true;
                case TEXT -> Json.write(record.item().at("body")).contains(Traffic.ROUTED);
                case ERRORS -> record.severity() >= Exported.ERROR;
            };
        }
    }

    String line() {
        return "%s --name=%s --pipeline=logs%s%s"
                .formatted(entry, name, condition.parameter, drops ? " whenFull=drop" : "");
    }
}
