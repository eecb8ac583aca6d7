/**
 * Certificates, keys and CAs from PEM files, and the verification of client certificates that a
 * proxy forwards. Start with {@link TlsContexts}.
 */
@NullMarked
package dev.myriarch.lib.http.tls;

import org.jspecify.annotations.NullMarked;
