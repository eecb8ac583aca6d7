package dev.myriarch.platform.audit.api;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.ListFile;
import dev.myriarch.lib.http.rest.ListFormat;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.audit.AuditEntry;
import dev.myriarch.platform.audit.AuditQuery;
import dev.myriarch.platform.audit.AuditReader;
import dev.myriarch.platform.audit.ExportDigest;
import dev.myriarch.platform.audit.ExportSignature;
import dev.myriarch.platform.domain.CredentialCheck;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.evidence.SigningKey;
import dev.myriarch.platform.gen.AuditEventPageDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Shows the audit log. Thread-safe. */
public final class AuditHandlers {
    private final AuditReader log;
    private final Function<Collection<String>, Map<String, String>> names;
    private final Supplier<SigningKey> key;
    private final InstantSource clock;

    /**
     * @param names of who did something by their references, without those who are gone
     */
    public AuditHandlers(
            AuditReader log,
            Function<Collection<String>, Map<String, String>> names,
            Supplier<SigningKey> key,
            InstantSource clock) {
        this.log = log;
        this.names = names;
        this.key = key;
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
        boolean signed = query.text("signed").filter("true"::equals).isPresent();
        if (signed && format != ListFormat.NDJSON) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST, "only NDJSON can be signed; add format=ndjson");
        }
        if (format != ListFormat.JSON) {
            BooleanSupplier mayGoOn =
                    request.attribute(CredentialCheck.class)
                            .map(CredentialCheck::stillValid)
                            .orElse(() -> true);
            String day = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).toString();
            ListFile.Items entries =
                    taker -> {
                        if (wanted.isPresent()) {
                            all(wanted.get(), mayGoOn, taker);
                        }
                    };
            Map<String, String> filters =
                    wanted.map(AuditQuery::filters).orElse(Map.of("fleet", ""));
            return ListFile.of(
                    format,
                    "audit-" + day,
                    AuditBodies.COLUMNS,
                    signed ? withSignature(entries, filters) : entries);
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

    /** An export that fails on its way gets no signature. */
    private ListFile.Items withSignature(ListFile.Items entries, Map<String, String> filters) {
        SigningKey signingKey = key.get();
        Instant time = clock.instant();
        return taker -> {
            ExportDigest digest = new ExportDigest();
            entries.forEach(entry -> {
                digest.add(Json.write(entry));
                taker.take(entry);
            });
            taker.take(ExportSignature.of(time, filters, digest.finish()).line(signingKey));
        };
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
