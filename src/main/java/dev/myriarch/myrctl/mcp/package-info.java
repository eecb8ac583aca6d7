/**
 * A Model Context Protocol server that offers operations of the REST API as tools for AI
 * assistants. Start with {@link McpSession} and {@link Toolbox}.
 */
@NullMarked
package dev.myriarch.myrctl.mcp;

import org.jspecify.annotations.NullMarked;
