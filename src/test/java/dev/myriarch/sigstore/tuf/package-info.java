@NullMarked
package dev.myriarch.sigstore.tuf;

import org.jspecify.annotations.NullMarked;
