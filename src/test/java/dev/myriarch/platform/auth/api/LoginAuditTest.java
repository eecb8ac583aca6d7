package dev.myriarch.platform.auth.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.http.rest.Route;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.auth.Samples;
import dev.myriarch.testing.FakeRequest;
import dev.myriarch.testing.SettableClock;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LoginAuditTest {
    private final SettableClock clock = new SettableClock(Samples.NOW);
    private final List<AuditEvent> events = new ArrayList<>();
    private final LoginAudit audit = new LoginAudit(events::add, clock);

    private void refuse(int network) throws UnknownHostException {
        byte[] address = new byte[16];
        address[0] = 0x20;
        address[5] = (byte) (network >> 8);
        address[6] = (byte) network;
        audit.refused(
                "",
                "oidc",
                "invented",
                new FakeRequest(new Route("GET", "/auth/callback", "oidcCallback", "public"))
                        .withClient(InetAddress.getByAddress(address)));
    }

    @Test
    void oneClientFillsNothing() throws Exception {
        for (int attempt = 0; attempt < 100; attempt++) {
            refuse(1);
        }
        assertThat(events).hasSize(30);
    }

    /** Whoever has one address of IPv6 has thousands of networks. */
    @Test
    void norDoesOneWithManyAddresses() throws Exception {
        for (int network = 0; network < 5_000; network++) {
            refuse(network);
        }
        assertThat(events).hasSize(600);

        clock.advance(Duration.ofMinutes(1));
        refuse(5_000);
        assertThat(events).hasSize(601);
    }
}
