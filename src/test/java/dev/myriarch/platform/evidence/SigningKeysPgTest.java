package dev.myriarch.platform.evidence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestDatabase;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SigningKeysPgTest {
    /** Made with openssl; it signs nothing but this test. */
    private static final String PRIVATE =
            """
            -----BEGIN PRIVATE KEY-----
            MC4CAQAwBQYDK2VwBCIEIAv5CERAsRXRxzmADpa+8OsH85/3kttXlbsNWBEqjGAd
            -----END PRIVATE KEY-----
            """;

    private static final String PUBLIC =
            """
            -----BEGIN PUBLIC KEY-----
            MCowBQYDK2VwAyEABZcHEZG89yeUOUOeQUQX+NUvfTH3yqw+xs6XjxAC5no=
            -----END PUBLIC KEY-----
            """;

    @Test
    void replicasShareTheKeyAndOldOnesStillCheckWhatTheySigned() {
        try (TestDatabase database = TestDatabase.create()) {
            SettableClock clock = new SettableClock(Instant.parse("2026-09-03T12:00:00Z"));
            KeyValueStorePg store = new KeyValueStorePg(database.database(), clock);
            SigningKeys one = new SigningKeys(store, clock, Optional.empty());
            SigningKeys other = new SigningKeys(store, clock, Optional.empty());
            SigningKey first = one.current();
            assertThat(other.current().checking()).isEqualTo(first.checking());
            byte[] before = signed(first);

            VerificationKey next = other.rotate();

            assertThat(one.current().checking()).isEqualTo(next).isNotEqualTo(first.checking());
            String pem = one.pem();
            List<VerificationKey> published = VerificationKey.readAll(pem);
            assertThat(published).containsExactly(next, first.checking());
            assertThat(Envelope.open(before, "t", published)).isEqualTo(Value.emptyMapping());
            assertThat(Envelope.open(signed(one.current()), "t", published))
                    .isEqualTo(Value.emptyMapping());
            assertThat(pem)
                    .startsWith("since 2026-09-03T12:00:00Z, id " + next.id())
                    .doesNotContain(Base64.getEncoder().encodeToString(one.current().pkcs8()))
                    .doesNotContain("PRIVATE");
        }
    }

    /** Whoever has the database, or a backup of it, cannot sign then. */
    @Test
    void aKeyOfTheSettingsIsPublishedAndItsPrivateHalfNotStored() {
        try (TestDatabase database = TestDatabase.create()) {
            SettableClock clock = new SettableClock(Instant.parse("2026-09-03T12:00:00Z"));
            KeyValueStorePg store = new KeyValueStorePg(database.database(), clock);
            SigningKeys without = new SigningKeys(store, clock, Optional.empty());
            SigningKey first = without.current();
            SigningKey file = SigningKey.read(new Secret(PRIVATE));
            SigningKeys with = new SigningKeys(store, clock, Optional.of(file));

            byte[] signed = signed(with.current());

            List<VerificationKey> published = VerificationKey.readAll(with.pem());
            assertThat(published)
                    .containsExactly(VerificationKey.readAll(PUBLIC).getFirst(), first.checking());
            assertThat(Envelope.open(signed, "t", published)).isEqualTo(Value.emptyMapping());
            assertThat(new String(store.find("evidence/signing-keys").orElseThrow(), UTF_8))
                    .doesNotContain(Base64.getEncoder().encodeToString(file.pkcs8()))
                    .doesNotContain(Base64.getEncoder().encodeToString(first.pkcs8()));
            assertThatThrownBy(with::rotate).hasMessageContaining("trust.signingKeyFile");

            // The setting is gone again: what was signed with it can still be checked.
            assertThat(without.current().checking()).isNotIn(published);
            assertThat(Envelope.open(signed, "t", VerificationKey.readAll(without.pem())))
                    .isEqualTo(Value.emptyMapping());
        }
    }

    @Test
    void aFileWithoutSuchAKeyIsRefusedWithoutBeingQuoted() {
        for (String text :
                List.of(
                        "",
                        PUBLIC,
                        PRIVATE.replace("MC4C", "MC5C"),
                        "-----BEGIN PRIVATE KEY-----\nc2VjcmV0\n-----END PRIVATE KEY-----")) {
            assertThatThrownBy(() -> SigningKey.read(new Secret(text)))
                    .isInstanceOf(EvidenceException.class)
                    .hasMessageNotContaining("c2Vj")
                    .hasNoCause();
        }
    }

    private static byte[] signed(SigningKey key) {
        return Json.write(Envelope.sign(List.of(), "t", Value.emptyMapping(), key))
                .getBytes(StandardCharsets.UTF_8);
    }
}
