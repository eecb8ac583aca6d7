package dev.myriarch.platform.system.api;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import dev.myriarch.platform.gen.SavedFilterDto;
import dev.myriarch.platform.gen.SavedFilterListDto;
import dev.myriarch.platform.gen.SavedFilterRequestDto;
import dev.myriarch.platform.system.SavedFilter;
import dev.myriarch.platform.system.SavedFilterStore;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.regex.Pattern;

/** Filters of lists that people save, for themselves or for everybody. Thread-safe. */
public final class SavedFilterHandlers {
    /** More than anybody finds anything in. */
    static final int MOST = 100;

    private static final Pattern UNREADABLE = Pattern.compile("\\p{Cntrl}");

    /** Sharing a filter with all users takes the same permission as operating agents. */
    private static final String SHARING = "agents:operate";

    private final SavedFilterStore filters;
    private final InstantSource clock;

    public SavedFilterHandlers(SavedFilterStore filters, InstantSource clock) {
        this.filters = filters;
        this.clock = clock;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.LIST_SAVED_FILTERS, this::list,
                Operation.CREATE_SAVED_FILTER, this::create,
                Operation.DELETE_SAVED_FILTER, this::delete);
    }

    private ApiResponse list(ApiRequest request) {
        Principal principal = request.required(Principal.class);
        return ApiResponse.json(
                new SavedFilterListDto(
                                filters
                                        .visibleTo(
                                                principal.reference(),
                                                request.required(Query.class).text("page"))
                                        .stream()
                                        // Those of others may name fleets that are not visible.
                                        .filter(filter ->
                                                principal.fleets().seesAll()
                                                        || filter.owner()
                                                                .equals(principal.reference()))
                                        .map(SavedFilterHandlers::body)
                                        .toList())
                        .toValue());
    }

    private ApiResponse create(ApiRequest request) throws IOException {
        SavedFilterRequestDto asked = SavedFilterRequestDto.read(request.json());
        Principal principal = request.required(Principal.class);
        boolean shared = asked.shared().orElse(false);
        if (shared && !mayShare(principal)) {
            throw new MyriarchException(
                    ErrorCode.FORBIDDEN,
                    "only operators with access to all fleets can share filters; save it for"
                            + " yourself");
        }
        String name = readable("name", asked.name().strip());
        if (name.isEmpty()) {
            throw new MyriarchException(ErrorCode.VALIDATION_FAILED, "give the filter a name");
        }
        if (filters.count(principal.reference()) >= MOST) {
            throw new MyriarchException(
                    ErrorCode.CONFLICT,
                    "you have %d saved filters; delete one of them first".formatted(MOST));
        }
        Instant now = clock.instant();
        SavedFilter filter =
                new SavedFilter(
                        UuidV7.create(now),
                        principal.reference(),
                        name,
                        asked.page(),
                        readable("query", asked.query().replaceFirst("^\\?", "")),
                        shared,
                        now);
        if (!filters.add(filter)) {
            throw new MyriarchException(
                    ErrorCode.CONFLICT,
                    "you already have a filter \"%s\"; delete it first, or choose another name"
                            .formatted(name));
        }
        return ApiResponse.json(201, body(filter).toValue());
    }

    private static boolean mayShare(Principal principal) {
        return principal.role().permits(SHARING) && !principal.fleets().isLimited();
    }

    private static String readable(String field, String text) {
        if (UNREADABLE.matcher(text).find()) {
            throw new MyriarchException(
                    ErrorCode.VALIDATION_FAILED, field + " must not contain control characters");
        }
        return text;
    }

    private ApiResponse delete(ApiRequest request) {
        Principal principal = request.required(Principal.class);
        boolean deleted =
                request.uuid("id")
                        .filter(id ->
                                filters.delete(id, principal.reference(), mayShare(principal)))
                        .isPresent();
        if (!deleted) {
            throw new MyriarchException(
                    ErrorCode.NOT_FOUND, "there is no such filter, or you can't delete it");
        }
        return ApiResponse.noContent();
    }

    private static SavedFilterDto body(SavedFilter filter) {
        return SavedFilterDto.withId(filter.id())
                .userId(filter.owner().substring(filter.owner().indexOf(':') + 1))
                .name(filter.name())
                .page(filter.page())
                .query(filter.query())
                .shared(filter.shared())
                .createdAt(filter.createdAt());
    }
}
