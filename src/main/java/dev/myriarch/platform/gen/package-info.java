/**
 * The operations and bodies of the REST API. {@code Operation} and the {@code …Dto} records are
 * generated from {@code api/openapi.yaml} at build time; the decoders and encoders that they use
 * are ordinary source files. Start with {@link Query} and {@link Decoders}.
 */
@NullMarked
package dev.myriarch.platform.gen;

import org.jspecify.annotations.NullMarked;
