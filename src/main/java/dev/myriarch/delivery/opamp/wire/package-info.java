/**
 * Converts between OpAMP's protobuf messages and the server's own records, within size limits and
 * with secrets redacted. Start with {@link MessageMapper} for incoming messages and {@link
 * ServerMessages} for outgoing ones.
 */
@NullMarked
package dev.myriarch.delivery.opamp.wire;

import org.jspecify.annotations.NullMarked;
