/**
 * Edits the files of a GitOps repository in memory, for {@code myrctl} and the server. {@link
 * AuthorValidation} checks the result.
 */
@NullMarked
package dev.myriarch.delivery.edit;

import org.jspecify.annotations.NullMarked;
