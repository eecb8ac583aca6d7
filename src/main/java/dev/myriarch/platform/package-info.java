/**
 * The layer of shared types and server-wide services that the product's capabilities build on; it
 * uses only {@code lib}. {@code domain} and {@code gen} hold the shared types and the API model,
 * and {@code cluster} coordinates replicas. {@code audit}, {@code auth}, {@code system}, {@code
 * evidence}, {@code retention} and {@code live} are the services. Start with {@code domain}.
 */
@NullMarked
package dev.myriarch.platform;

import org.jspecify.annotations.NullMarked;
