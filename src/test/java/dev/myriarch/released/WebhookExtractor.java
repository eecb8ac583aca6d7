package dev.myriarch.released;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URI;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Adds the webhook payloads of notifications and executors, as the build writes them. */
record WebhookExtractor(ProductClasses product, Snapshot snapshot) {
    private static final Map<Class<?>, Object> SAMPLES =
            Map.of(
                    String.class,
                    "sample",
                    int.class,
                    1,
                    long.class,
                    1L,
                    boolean.class,
                    true,
                    UUID.class,
                    new UUID(1, 1),
                    Instant.class,
                    Instant.EPOCH);

    void extract() {
        for (String header : List.of("DELIVERY", "TIMESTAMP", "SIGNATURE")) {
            snapshot.add("webhook header " + product.constant("WebhookSignature", header));
        }
        addPayload(
                "webhook notification",
                product.callStatic(
                        "MessageBodies",
                        "of",
                        product.constant("MessageBodies$Form", "WEBHOOK"),
                        sample(product.type("Notification")),
                        URI.create("https://myriarch.example")));
        addEnum("webhook notification.event", texts("NotificationEvent"));
        addEnum("webhook notification.severity", texts("NotificationEvent$Severity"));

        Class<?> payload = product.type("Payload");
        List<Object> events =
                List.of(
                        ProductClasses.field(payload, "UPDATE"),
                        ProductClasses.field(payload, "CANCEL"));
        Object batch = sample(product.type("executor.Batch"));
        addPayload(
                "webhook executor", ProductClasses.call(payload, "of", events.getFirst(), batch));
        addEnum("webhook executor.event", events);
    }

    private List<Object> texts(String enumName) {
        return Arrays.stream(product.type(enumName).getEnumConstants())
                .map(constant -> ProductClasses.call(constant, "text"))
                .toList();
    }

    private void addEnum(String name, List<Object> values) {
        if (snapshot.contains(name)) {
            snapshot.add(name, Map.of("enum", SchemaDocument.set(values)));
        }
    }

    private void addPayload(String name, Object payload) {
        addValue(name, product.document(payload).root());
    }

    private void addValue(String name, @Nullable Object value) {
        Map<String, String> attributes = Direction.OUTPUT.attributes(false);
        attributes.put(
                "type",
                switch (value) {
                    case null -> "null";
                    case Map<?, ?> fields -> {
                        fields.forEach((field, content) -> addValue(name + "." + field, content));
                        yield "object";
                    }
                    case List<?> elements -> {
                        elements.forEach(element -> addValue(name + "[]", element));
                        yield "array";
                    }
                    case Boolean _ -> "boolean";
                    case Number _ -> "number";
                    default -> "string";
                });
        snapshot.add(name, attributes);
    }

    /** A value with every optional part present; each map has the one key {@code *}. */
    private static Object sample(Type type) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            Object element = sample(arguments[arguments.length - 1]);
            if (generic.getRawType().equals(Map.class)) {
                return Map.of("*", element);
            }
            return generic.getRawType().equals(List.class)
                    ? List.of(element)
                    : Optional.of(element);
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isEnum()) {
            return plain.getEnumConstants()[0];
        }
        if (plain.isSealed()) {
            return sample(plain.getPermittedSubclasses()[0]);
        }
        if (plain.isRecord()) {
            List<RecordComponent> components = List.of(plain.getRecordComponents());
            return ProductClasses.create(
                    plain,
                    components.stream().<Class<?>>map(RecordComponent::getType).toList(),
                    components.stream().map(each -> sample(each.getGenericType())).toArray());
        }
        return Optional.ofNullable(SAMPLES.get(plain))
                .orElseThrow(() -> new IllegalStateException("add a sample of " + plain));
    }
}
