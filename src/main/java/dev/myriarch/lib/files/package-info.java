/**
 * Local files and directories of this process: atomic writes, directory locks and the
 * content-addressed {@link CacheDirectory}. {@link TarInput} reads untrusted tar archives in
 * limited memory.
 */
@NullMarked
package dev.myriarch.lib.files;

import org.jspecify.annotations.NullMarked;
