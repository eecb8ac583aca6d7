/** PostgreSQL stores for users, sessions and tokens. Start with {@link UserStorePg}. */
@NullMarked
package dev.myriarch.platform.auth.pg;

import org.jspecify.annotations.NullMarked;
