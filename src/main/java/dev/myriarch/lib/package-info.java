/**
 * The lowest layer: formats, protocols and infrastructure, such as JSON, YAML, templates, HTTP,
 * WebSocket and PostgreSQL access. It uses no other layer. Start with {@code lib.base}, which
 * nearly every package uses.
 */
@NullMarked
package dev.myriarch.lib;

import org.jspecify.annotations.NullMarked;
