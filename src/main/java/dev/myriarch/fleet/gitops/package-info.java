/**
 * The GitOps repository, from files to the active snapshot. From low to high: {@code model}, {@code
 * schema}, {@code parse}, {@code validate} and {@code sync}, then the adapters {@code io}, {@code
 * git}, {@code pg} and {@code api}.
 */
@NullMarked
package dev.myriarch.fleet.gitops;

import org.jspecify.annotations.NullMarked;
