package dev.myriarch.platform.auth;

/** How a hash was made of a password. Immutable. */
interface PasswordScheme {
    /** Takes as long for a wrong password as for the right one. */
    boolean matches(String password);

    /** As it stands in a file. */
    String text();
}
