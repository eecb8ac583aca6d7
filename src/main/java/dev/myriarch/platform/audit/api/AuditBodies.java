package dev.myriarch.platform.audit.api;

import dev.myriarch.platform.audit.AuditEntry;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.gen.AuditEventDto;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Entries as the API shows them.
 *
 * @param actors names by reference
 * @param targets names by type and id
 */
record AuditBodies(
        List<AuditEntry> entries, Map<String, String> actors, Map<String, String> targets) {
    /** Of a file, in this order. */
    static final List<String> COLUMNS =
            List.of(
                    "id",
                    "time",
                    "actorType",
                    "actorId",
                    "actorName",
                    "action",
                    "targetType",
                    "targetId",
                    "targetName",
                    "result",
                    "details",
                    "sourceIp",
                    "requestId",
                    "position",
                    "hash");

    List<AuditEventDto> bodies() {
        return entries.stream().map(this::body).toList();
    }

    private AuditEventDto body(AuditEntry entry) {
        AuditEvent event = entry.event();
        return AuditEventDto.withId(entry.id())
                .time(event.at())
                .actorType(event.actorType())
                .actorId(event.actorId())
                .actorName(actors.getOrDefault(event.actor(), event.actorId()))
                .action(event.action())
                .targetType(present(event.targetType()))
                .targetId(present(event.targetId()))
                .targetName(
                        Optional.ofNullable(
                                        targets.get(event.targetType() + ":" + event.targetId()))
                                .filter(name -> !name.isEmpty()))
                .result(event.success() ? "success" : "failure")
                .details(
                        Optional.of(event.details())
                                .filter(details -> !details.entries().isEmpty()))
                .sourceIp(present(entry.sourceIp()))
                .requestId(present(entry.requestId()))
                .position(entry.link().map(AuditEntry.Link::position))
                .hash(entry.link().map(AuditEntry.Link::hash));
    }

    private static Optional<String> present(String text) {
        return Optional.of(text).filter(Predicate.not(String::isEmpty));
    }
}
