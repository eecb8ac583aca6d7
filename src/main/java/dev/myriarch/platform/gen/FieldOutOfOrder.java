package dev.myriarch.platform.gen;

/**
 * What the builder of an API record returns for a field that is not the next one in {@code
 * api/openapi.yaml}. It has no methods and no instances, so the call that follows does not compile.
 * If the compiler names this type, a field is missing, repeated or misplaced just before the error.
 */
public final class FieldOutOfOrder {
    private FieldOutOfOrder() {}
}
