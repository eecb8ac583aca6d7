/**
 * Typed, read-only views of API responses for clients, generated from {@code api/openapi.yaml}.
 * Unlike the server's records, they accept any response. Start with {@link View}.
 */
@NullMarked
package dev.myriarch.platform.gen.view;

import org.jspecify.annotations.NullMarked;
