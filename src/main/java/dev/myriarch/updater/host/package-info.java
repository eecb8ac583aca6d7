/**
 * The adapters that an installation uses: download, signature verification, unpacking, test runs,
 * service managers and health checks. Start with {@link Preparer} and {@link Systemd}.
 */
@NullMarked
package dev.myriarch.updater.host;

import org.jspecify.annotations.NullMarked;
