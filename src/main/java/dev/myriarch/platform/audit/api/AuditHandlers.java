package dev.myriarch.platform.audit.api;

import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.ListFile;
import dev.myriarch.lib.http.rest.ListFormat;
import dev.myriarch.platform.audit.AuditEntry;
import dev.myriarch.platform.audit.AuditQuery;
import dev.myriarch.platform.audit.AuditReader;
import dev.myriarch.platform.domain.CredentialCheck;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.AuditEventPageDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import java.io.IOException;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Shows the audit log. Thread-safe. */
public final class AuditHandlers {
    private final AuditReader log;
    private final Function<Collection<String>, Map<String, String>> names;
    private final InstantSource clock;

    /**
     * @param names of who did something by their references, without those who are gone
     */
    public AuditHandlers(
            AuditReader log,
            Function<Collection<String>, Map<String, String>> names,
            InstantSource clock) {
        this.log = log;
        this.names = names;
        this.clock = clock;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(Operation.LIST_AUDIT_EVENTS, this::list);
    }

    private ApiResponse list(ApiRequest request) {
        Query query = request.required(Query.class);
        Optional<AuditQuery> wanted =
                request.required(Principal.class)
                        .fleets()
                        .ofRole()
                        .among(query.texts("fleet"))
                        .map(fleets -> AuditQueries.of(query, fleets));
        ListFormat format = ListFormat.of(query.text("format"), request.header("Accept"));
        if (format != ListFormat.JSON) {
            BooleanSupplier mayGoOn =
                    request.attribute(CredentialCheck.class)
                            .map(CredentialCheck::stillValid)
                            .orElse(() -> true);
            String day = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).toString();
            return ListFile.of(
                    format,
                    "audit-" + day,
                    AuditBodies.COLUMNS,
                    taker -> {
                        if (wanted.isPresent()) {
                            all(wanted.get(), mayGoOn, taker);
                        }
                    });
        }
        int limit = query.integer("limit");
        int offset = query.integer("offset");
        return ApiResponse.json(
                new AuditEventPageDto(
                                bodies(
                                                wanted.map(each -> log.list(each, limit, offset))
                                                        .orElse(List.of()))
                                        .bodies(),
                                wanted.map(log::count).orElse(0L),
                                limit,
                                offset)
                        .toValue());
    }

    /**
     * Piece by piece, so that a log of any length needs no more memory than a short one.
     *
     * @param mayGoOn asked before each piece: a slow client may take hours
     */
    private void all(AuditQuery query, BooleanSupplier mayGoOn, ListFile.Taker taker)
            throws IOException {
        List<AuditEntry> piece = log.list(query, ListFile.PIECE, 0);
        while (!piece.isEmpty()) {
            ListFile.requireAllowed(mayGoOn);
            for (var body : bodies(piece).bodies()) {
                taker.take(body.toValue());
            }
            piece =
                    piece.size() < ListFile.PIECE
                            ? List.of()
                            : log.list(query.olderThan(piece.getLast().id()), ListFile.PIECE, 0);
        }
    }

    private AuditBodies bodies(List<AuditEntry> entries) {
        return new AuditBodies(
                entries,
                names.apply(
                        entries.stream()
                                .map(entry -> entry.event().actor())
                                .collect(Collectors.toSet())),
                log.names(entries));
    }
}
