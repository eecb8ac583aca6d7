package dev.myriarch.lib.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.http.net.Cidr;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AddressPolicyTest {
    private static final AddressPolicy STRICT = new AddressPolicy(List.of());

    @ParameterizedTest
    @ValueSource(
            strings = {
                "140.82.121.4",
                "8.8.8.8",
                "172.15.255.255",
                "172.32.0.1",
                "100.63.255.255",
                "2606:50c0:8000::153",
                "2a00:1450:4001::200e",
                "64:ff9b::808:808"
            })
    void publicAddressesAreCalled(String address) {
        assertThat(STRICT.refusal(InetAddress.ofLiteral(address))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, this machine",
        "127.255.0.3, this machine",
        "0.0.0.0, this machine",
        "::1, this machine",
        "::ffff:127.0.0.1, this machine",
        "169.254.169.254, 'link-local, used by cloud metadata services'",
        "168.63.129.16, the Azure VM host",
        "fd00:ec2::254, private",
        "100.100.100.200, carrier-grade NAT",
        "10.0.0.1, private",
        "172.16.0.1, private",
        "172.31.255.255, private",
        "192.168.1.1, private",
        "fe80::1, link-local",
        "224.0.0.251, multicast",
        "ff02::1, multicast",
        "255.255.255.255, reserved",
        "64:ff9b::a9fe:a9fe, 'link-local, used by cloud metadata services'",
        "64:ff9b::a00:1, private",
        "2002:a00:1::, a tunnel to an embedded address",
        "::10.0.0.1, not public",
        "64:ff9b:1::1, not public"
    })
    void othersAreRefusedWithTheirKind(String address, String kind) {
        assertThat(STRICT.refusal(InetAddress.ofLiteral(address))).hasValue(kind);
    }

    @ParameterizedTest
    @CsvSource({"10.1.2.3, true", "10.2.0.1, false", "::1, true", "127.0.0.1, false"})
    void namedNetworksAreCalledToo(String address, boolean allowed) {
        AddressPolicy policy =
                new AddressPolicy(List.of(Cidr.parse("10.1.0.0/16"), Cidr.parse("::1/128")));

        assertThat(policy.refusal(InetAddress.ofLiteral(address)).isEmpty()).isEqualTo(allowed);
    }
}
