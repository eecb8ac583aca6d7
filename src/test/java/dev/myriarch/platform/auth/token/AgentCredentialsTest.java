package dev.myriarch.platform.auth.token;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.auth.token.AgentCredentials.Certificate;
import dev.myriarch.testing.FakeAgentAuthenticator;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class AgentCredentialsTest {
    private static final Optional<String> TOKEN = Optional.of("Bearer good");
    private static final Optional<String> WRONG = Optional.of("Bearer bad");
    private static final Certificate CERTIFICATE =
            new Certificate.Verified("CN=agent-7", Instant.MAX);
    private static final AgentAuthentication REFUSED = new AgentAuthentication.Refused();
    private static final AgentAuthentication BY_TOKEN =
            new AgentAuthentication.Accepted(
                    "token:1", Optional.of(new UUID(0, 1)), Map.of("site", "lab"), true);
    private static final AgentAuthentication BY_CERTIFICATE =
            new AgentAuthentication.Accepted(
                    "certificate:CN=agent-7", Optional.empty(), Map.of(), false);

    private static AgentCredentials credentials(boolean token, boolean certificate) {
        return new AgentCredentials(
                new FakeAgentAuthenticator(authorization -> {
                    if (authorization.isEmpty() && !token) {
                        return new AgentAuthentication.Accepted(
                                "none", Optional.empty(), Map.of(), false);
                    }
                    return authorization.equals(TOKEN) ? BY_TOKEN : REFUSED;
                }),
                certificate);
    }

    @Test
    void bothAreNeededWhereBothAreRequired() {
        AgentCredentials both = credentials(true, true);
        assertThat(both.authenticate(TOKEN, CERTIFICATE, "client")).isEqualTo(BY_TOKEN);
        assertThat(both.authenticate(TOKEN, new Certificate.None(), "client")).isEqualTo(REFUSED);
        assertThat(both.authenticate(Optional.empty(), CERTIFICATE, "client")).isEqualTo(REFUSED);
        assertThat(both.authenticate(WRONG, CERTIFICATE, "client")).isEqualTo(REFUSED);
    }

    @Test
    void withoutATokenAnAgentIsBoundToItsCertificate() {
        AgentCredentials certificate = credentials(false, true);
        assertThat(certificate.authenticate(Optional.empty(), CERTIFICATE, "client"))
                .isEqualTo(BY_CERTIFICATE);
        assertThat(certificate.authenticate(TOKEN, CERTIFICATE, "client")).isEqualTo(BY_TOKEN);
        assertThat(certificate.authenticate(WRONG, CERTIFICATE, "client")).isEqualTo(REFUSED);
        assertThat(certificate.authenticate(Optional.empty(), new Certificate.None(), "client"))
                .isEqualTo(REFUSED);
    }

    @Test
    void aCertificateMayBeShownWhereNoneIsRequired() {
        AgentCredentials token = credentials(true, false);
        assertThat(token.authenticate(TOKEN, new Certificate.None(), "client")).isEqualTo(BY_TOKEN);
        assertThat(token.authenticate(TOKEN, CERTIFICATE, "client")).isEqualTo(BY_TOKEN);
        assertThat(credentials(false, false).authenticate(Optional.empty(), CERTIFICATE, "client"))
                .isEqualTo(BY_CERTIFICATE);
    }

    @Test
    void aCertificateThatIsShownHasToBeGood() {
        for (Certificate bad :
                new Certificate[] {
                    new Certificate.Rejected(),
                    new Certificate.Verified("", Instant.MAX),
                    new Certificate.Verified("CN=" + "a".repeat(1000), Instant.MAX)
                }) {
            assertThat(credentials(false, false).authenticate(TOKEN, bad, "client"))
                    .isEqualTo(REFUSED);
            assertThat(credentials(true, true).authenticate(TOKEN, bad, "client"))
                    .isEqualTo(REFUSED);
        }
    }
}
