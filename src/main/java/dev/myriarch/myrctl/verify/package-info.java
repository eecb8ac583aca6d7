/**
 * The commands that verify a server's signed statements and exported audit logs offline. Start with
 * {@link VerifyCommand}.
 */
@NullMarked
package dev.myriarch.myrctl.verify;

import org.jspecify.annotations.NullMarked;
