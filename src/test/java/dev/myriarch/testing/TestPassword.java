package dev.myriarch.testing;

/** A password and its hash, for tests that need one: creating a hash takes seconds. */
public final class TestPassword {
    public static final String TEXT = "correct horse";

    /** Made with Python's hashlib.pbkdf2_hmac, with the fewest iterations that are accepted. */
    public static final String HASH =
            "pbkdf2-sha256$100000$AAAAAAAAAAAAAAAAAAAAAA==$Yeg84jRJS3wxGcEXhWDb6MegXouWZF33BynGYFRE2x4=";

    private TestPassword() {}
}
