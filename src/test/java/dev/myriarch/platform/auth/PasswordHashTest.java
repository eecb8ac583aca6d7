package dev.myriarch.platform.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.testing.TestPassword;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PasswordHashTest {

    private static final String BCRYPT_SALT = "$2b$10$abcdefghijklmnopqrstuu";

    @Test
    void knownHashMatchesItsPasswordAndNoOther() {
        PasswordHash hash = PasswordHash.parse(TestPassword.HASH);
        assertThat(hash.matches(new Secret("correct horse"))).isTrue();
        assertThat(hash.matches(new Secret("correct horsf"))).isFalse();
        assertThat(hash.matches(new Secret(""))).isFalse();
        assertThat(hash.matches(new Secret("x".repeat(1025)))).isFalse();
        assertThat(hash.text()).isEqualTo(TestPassword.HASH);
        assertThat(hash.toString()).isEqualTo("***");
    }

    /** Made with crypt(3) of libxcrypt. */
    @ParameterizedTest
    @CsvSource({
        "correct horse, $2b$10$abcdefghijklmnopqrstuu23JPZtHcGhwXSF41f93o/7vBdDut3Xu",
        "pässwörd €, $2y$10$......................zW6mRTFlNTJm2zGvNvI8ACPx/A05pjq",
    })
    void hashOfBcryptMatchesItsPasswordAndNoOther(String password, String text) {
        PasswordHash hash = PasswordHash.parse(text);
        assertThat(hash.matches(new Secret(password))).isTrue();
        assertThat(hash.matches(new Secret(password + "x"))).isFalse();
        assertThat(hash.matches(new Secret(""))).isFalse();
        assertThat(hash.text()).isEqualTo(text);
    }

    @Test
    void bcryptLooksAtSeventyTwoBytes() {
        PasswordHash hash =
                PasswordHash.parse("$2b$10$abcdefghijklmnopqrstuuhBb/0dYbuuS1CS8hp30IXhlFBW2VAWG");
        assertThat(hash.matches(new Secret("x".repeat(72)))).isTrue();
        assertThat(hash.matches(new Secret("x".repeat(100)))).isTrue();
        assertThat(hash.matches(new Secret("x".repeat(71)))).isFalse();
    }

    @Test
    void bcryptCutsAPasswordInsideOfACharacter() {
        PasswordHash hash = PasswordHash.parse(BCRYPT_SALT + "jDgmthxRgpN3kcQcHN9QYOXRt8IRxP2");
        assertThat(hash.matches(new Secret("x".repeat(71) + "€"))).isTrue();
        assertThat(hash.matches(new Secret("x".repeat(71) + "…"))).isTrue();
        assertThat(hash.matches(new Secret("x".repeat(71) + "ä"))).isFalse();
    }

    @Test
    void bcryptReadsPastANulCharacter() {
        PasswordHash hash = PasswordHash.parse(BCRYPT_SALT + "YsGmOT11TopYY.rayY/4p3qJ/ZCzpZq");
        assertThat(hash.matches(new Secret("a\0b"))).isTrue();
        assertThat(hash.matches(new Secret("a\0c"))).isFalse();
        assertThat(hash.matches(new Secret("a"))).isFalse();
    }

    @Test
    void bcryptReadsAnUnpairedSurrogateAsAQuestionMark() {
        PasswordHash hash = PasswordHash.parse(BCRYPT_SALT + "NBqX3nEWBerJ8GjTmMQmsoO/p3uqgtS");
        assertThat(hash.matches(new Secret("a?b"))).isTrue();
        assertThat(hash.matches(new Secret("a" + Character.MIN_HIGH_SURROGATE + "b"))).isTrue();
    }

    /** The canonical salt ends in "u", the canonical hash in "u". */
    @ParameterizedTest
    @CsvSource({
        "$2a$10$abcdefghijklmnopqrstuu23JPZtHcGhwXSF41f93o/7vBdDut3Xu, true",
        "$2b$10$abcdefghijklmnopqrstu923JPZtHcGhwXSF41f93o/7vBdDut3Xu, true",
        "$2y$10$abcdefghijklmnopqrstuu23JPZtHcGhwXSF41f93o/7vBdDut3Xx, true",
        "$2b$10$abcdefghijklmnopqrstut23JPZtHcGhwXSF41f93o/7vBdDut3Xu, false",
        "$2b$10$abcdefghijklmnopqrstuu23JPZtHcGhwXSF41f93o/7vBdDut3Xy, false",
    })
    void bcryptIgnoresThePrefixLetterAndThePaddingBits(String text, boolean matches) {
        PasswordHash hash = PasswordHash.parse(text);
        assertThat(hash.matches(new Secret("correct horse"))).isEqualTo(matches);
        assertThat(hash.text()).isEqualTo(text);
    }

    @Test
    void newHashIsReadBackAndHasItsOwnSalt() {
        Random random = new Random(1);
        PasswordHash hash = PasswordHash.create(new Secret("pässwörd €"), random);
        assertThat(PasswordHash.parse(hash.text()).matches(new Secret("pässwörd €"))).isTrue();
        assertThat(PasswordHash.create(new Secret("pässwörd €"), random).text())
                .isNotEqualTo(hash.text());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "hunter2",
                "$2b$10$hunter2",
                "$2b$09$abcdefghijklmnopqrstuu23JPZtHcGhwXSF41f93o/7vBdDut3Xu",
                "$2x$10$abcdefghijklmnopqrstuu23JPZtHcGhwXSF41f93o/7vBdDut3Xu",
                "$2b$15$abcdefghijklmnopqrstuu23JPZtHcGhwXSF41f93o/7vBdDut3Xu",
                "pbkdf2-sha256$099999$AAAAAAAAAAAAAAAAAAAAAA==$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=",
                "pbkdf2-sha256$9999999$AAAAAAAAAAAAAAAAAAAAAA==$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=",
                "pbkdf2-sha256$600000$AAAAAAAAAAAAAAAAAAAAAAA=$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=",
                "pbkdf2-sha256$600000$=AAAAAAAAAAAAAAAAAAAAAA=$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=",
                "pbkdf2-sha1$600000$AAAAAAAAAAAAAAAAAAAAAA==$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=",
            })
    void otherTextIsRefusedAndNotRepeated(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PasswordHash.parse(text))
                .satisfies(e -> assertThat(e.getMessage()).doesNotContain("hunter2"));
    }
}
