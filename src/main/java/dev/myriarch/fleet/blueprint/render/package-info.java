/**
 * Renders a blueprint for an agent: resolves parameters, merges layers, evaluates templates and
 * explains where each value comes from. Start with {@link Renderer}.
 */
@NullMarked
package dev.myriarch.fleet.blueprint.render;

import org.jspecify.annotations.NullMarked;
