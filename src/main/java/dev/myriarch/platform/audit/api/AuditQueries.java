package dev.myriarch.platform.audit.api;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Rfc3339;
import dev.myriarch.platform.audit.AuditQuery;
import dev.myriarch.platform.gen.Query;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/** Filters of requests. */
final class AuditQueries {
    private AuditQueries() {}

    /**
     * @param fleets that the caller wants and may see; none for all
     */
    static AuditQuery of(Query query, List<String> fleets) {
        long after = Long.parseLong(query.text("after").orElse("0"));
        return new AuditQuery(
                query.text("actor").orElse(""),
                query.text("action").orElse(""),
                new AuditQuery.About(
                        query.text("targetType").orElse(""),
                        query.text("targetId").orElse(""),
                        Optional.of(fleets).filter(names -> !names.isEmpty())),
                query.text("result").map("success"::equals),
                new AuditQuery.Between(time(query, "from"), time(query, "to")),
                new AuditQuery.Ids(
                        Long.parseLong(query.text("newerThan").orElse("0")),
                        after == 0 ? Long.MAX_VALUE : after));
    }

    private static Optional<Instant> time(Query query, String name) {
        return query.text(name)
                .map(text -> {
                    try {
                        return Rfc3339.parse(text);
                    } catch (DateTimeParseException notTime) {
                        throw new MyriarchException(
                                ErrorCode.BAD_REQUEST,
                                "query parameter "
                                        + name
                                        + " must be a time with its zone, such as"
                                        + " 2026-01-31T12:00:00Z",
                                notTime);
                    }
                });
    }
}
