package dev.myriarch.platform.auth.oidc;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import dev.myriarch.lib.json.JsonLimits;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A JSON object from the identity provider, such as its metadata or the claims of a token. A field
 * of an unexpected type reads as absent. Immutable.
 */
record ProviderJson(Map<String, Value> entries) {
    /** Far above what providers write, also for users of ten thousand groups. */
    private static final JsonLimits LIMITS = new JsonLimits(4 << 20, 20, 100_000, 40);

    /**
     * @param what names it in the message
     */
    static ProviderJson parse(byte[] json, String what) {
        try {
            return of(Json.read(json, LIMITS), what);
        } catch (JsonException e) {
            throw OidcException.refused(what + " is not JSON");
        }
    }

    private static ProviderJson of(Value value, String what) {
        if (value instanceof Value.Mapping(Map<String, Value> entries)) {
            return new ProviderJson(entries);
        }
        throw OidcException.refused(what + " is not a JSON object");
    }

    Optional<String> text(String name) {
        return at(name).filter(Value.Text.class::isInstance)
                .map(text -> ((Value.Text) text).value())
                .filter(text -> !text.isEmpty());
    }

    /** Seconds since 1970, with or without a fraction. */
    Optional<Instant> time(String name) {
        return at(name).flatMap(value ->
                switch (value) {
                    case Value.Int(BigInteger seconds) when seconds.bitLength() < 40 ->
                            Optional.of(Instant.ofEpochSecond(seconds.longValue()));
                    case Value.Decimal(double seconds) when seconds >= 0 && seconds < 1L << 40 ->
                            Optional.of(Instant.ofEpochMilli((long) (seconds * 1000)));
                    case Value _ -> Optional.empty();
                });
    }

    boolean isTrue(String name) {
        return at(name).filter(Value.of(true)::equals).isPresent();
    }

    /** The texts of a list, or a text alone. */
    List<String> texts(String name) {
        return at(name).map(value ->
                        switch (value) {
                            case Value.Text(String text) -> List.of(text);
                            case Value.Sequence(List<Value> elements) ->
                                    elements.stream()
                                            .filter(Value.Text.class::isInstance)
                                            .map(text -> ((Value.Text) text).value())
                                            .toList();
                            case Value _ -> List.<String>of();
                        })
                .orElse(List.of());
    }

    /** The objects of a list. */
    List<ProviderJson> objects(String name) {
        return at(name).filter(Value.Sequence.class::isInstance).stream()
                .flatMap(list -> ((Value.Sequence) list).elements().stream())
                .filter(Value.Mapping.class::isInstance)
                .map(object -> new ProviderJson(((Value.Mapping) object).entries()))
                .toList();
    }

    /** A field; where there is none of this name, dots in it lead into objects. */
    Optional<Value> at(String name) {
        Value exact = entries.get(name);
        if (exact != null) {
            return Optional.of(exact);
        }
        int dot = name.indexOf('.');
        return dot > 0 && entries.get(name.substring(0, dot)) instanceof Value.Mapping(var inner)
                ? new ProviderJson(inner).at(name.substring(dot + 1))
                : Optional.empty();
    }
}
