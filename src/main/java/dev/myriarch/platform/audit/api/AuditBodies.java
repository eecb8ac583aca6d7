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
        return new AuditEventDto(
                entry.id(),
                event.at(),
                event.actorType(),
                event.actorId(),
                actors.getOrDefault(event.actor(), event.actorId()),
                event.action(),
                present(event.targetType()),
                present(event.targetId()),
                Optional.ofNullable(targets.get(event.targetType() + ":" + event.targetId()))
                        .filter(name -> !name.isEmpty()),
                event.success() ? "success" : "failure",
                Optional.of(event.details()).filter(details -> !details.entries().isEmpty()),
                present(entry.sourceIp()),
                present(entry.requestId()),
                entry.link().map(AuditEntry.Link::position),
                entry.link().map(AuditEntry.Link::hash));
    }

    private static Optional<String> present(String text) {
        return Optional.of(text).filter(Predicate.not(String::isEmpty));
    }
}
