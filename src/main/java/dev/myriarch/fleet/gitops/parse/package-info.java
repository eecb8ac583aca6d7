/**
 * Parses the YAML files of a revision into objects, with one decoder per kind. Start with {@link
 * RepositoryParser}.
 */
@NullMarked
package dev.myriarch.fleet.gitops.parse;

import org.jspecify.annotations.NullMarked;
