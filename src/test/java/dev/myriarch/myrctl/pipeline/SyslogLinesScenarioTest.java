package dev.myriarch.myrctl.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.otlp.OtlpRecords;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.collector.CollectorProgram;
import dev.myriarch.myrctl.collector.ScratchDirectory;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares lines for syslog with what the unchanged configuration makes of a sender's messages. */
final class SyslogLinesScenarioTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final List<String> UDP =
            List.of(
                    "<38>Dec 10 06:55:46 web sshd[7]: Invalid user from 192.0.2.9 ",
                    "<78>Dec 10 06:55:47 web cron[8]: dropped",
                    "<13>Dec  9 06:55:48 db app: Grüße",
                    "<999>not syslog");
    private static final List<String> TCP =
            List.of(
                    "<165>1 2025-10-11T22:14:15.003Z web shop 7 ID4 [a@1 ip=\"192.0.2.9\"] Grüße",
                    "<13>1 2025-10-11T22:14:16+02:00 db sshd 8 - - closed");
    private static final int RECORDS = 5;

    @Test
    void aTestAndAReplayExportWhatAHostExports() throws Exception {
        Skip.unless(
                Supervisor.folder().isPresent(),
                SyslogLinesScenarioTest.class,
                "no real collector; build one with scripts/tools/peers and name it in MYRIARCH_TEST_PEERS");
        CollectorProgram collector =
                CollectorProgram.at(
                        Supervisor.folder().orElseThrow().resolve(Supervisor.COLLECTOR),
                        new CollectorProgram.Settings(Duration.ofMinutes(1), Optional.empty()));
        // One line of each receiver is as a file in /var/log has it.
        List<Input> inputs =
                List.of(
                        new Input.Lines(
                                "syslog",
                                String.join("\r\n", UDP).replace("<13>", ""),
                                Optional.empty()),
                        new Input.Lines(
                                "syslog/tcp",
                                TCP.getFirst() + "\n2025-10-11T22:14:16+02:00 db sshd[8]: closed\n",
                                Optional.empty()));
        var setup = new PipelineCase.Setup("", Map.of(), Map.of(), Set.of(), Duration.ZERO, "UTC");
        var test = new PipelineCase(setup, inputs, List.of(), List.of(), List.of());
        var runner = new PipelineRunner(new IsolationRules(Set.of()));
        Value config = config(0, 0, "");

        List<Value> onHost = onHost(collector);
        Replay replay = new Replayer(runner).run(collector, config, config, test);

        assertThat(onHost)
                .hasSize(RECORDS)
                .map(each -> each.at("attributes").at("message"))
                .contains(Value.of("Invalid user from 192.0.2.9"), Value.of("closed"));
        assertThat(records(runner.run(collector, config, test).of("otlp_http").requests().stream()))
                .containsExactlyInAnyOrderElementsOf(onHost);
        assertThat(records(replay.of("otlp_http").requests().stream()))
                .containsExactlyInAnyOrderElementsOf(onHost);
        assertThat(replay.notes())
                .anyMatch(each -> each.startsWith("syslog/tcp: 1 line had no priority"));
    }

    private static List<Value> onHost(CollectorProgram collector) throws Exception {
        int udpPort;
        int tcpPort;
        try (var udp = new DatagramSocket(0, LOOPBACK);
                var tcp = new ServerSocket(0, 1, LOOPBACK)) {
            udpPort = udp.getLocalPort();
            tcpPort = tcp.getLocalPort();
        }
        try (ScratchDirectory scratch = ScratchDirectory.create();
                OtlpSink sink = OtlpSink.start();
                RunningCollector host =
                        RunningCollector.start(
                                collector,
                                config(udpPort, tcpPort, sink.url()),
                                Map.of(),
                                scratch)) {
            host.awaitReady();
            send(udpPort, tcpPort);
            List<Value> records = List.of();
            for (int poll = 0; poll < 3_000 && records.size() < RECORDS; poll++) {
                host.keepRunning(Duration.ofMillis(20));
                records =
                        records(
                                sink.received().stream()
                                        .map(each -> PipelineRunner.parse(each.body())));
            }
            return records;
        }
    }

    private static void send(int udpPort, int tcpPort) throws IOException {
        try (var udp = new DatagramSocket(0, LOOPBACK);
                var tcp = new Socket(LOOPBACK, tcpPort)) {
            for (String message : UDP) {
                byte[] bytes = message.getBytes(UTF_8);
                udp.send(new DatagramPacket(bytes, bytes.length, LOOPBACK, udpPort));
            }
            for (String message : TCP) {
                tcp.getOutputStream()
                        .write((message.getBytes(UTF_8).length + " " + message).getBytes(UTF_8));
            }
        }
    }

    private static List<Value> records(Stream<Value> requests) {
        return requests.flatMap(each -> OtlpRecords.of(each, _ -> false).stream()).toList();
    }

    private static Value config(int udpPort, int tcpPort, String sink) {
        String text =
                """
                receivers:
                  syslog:
                    protocol: rfc3164
                    location: Asia/Tokyo
                    udp: {listen_address: "127.0.0.1:%d", add_attributes: true}
                    attributes: {site: a}
                    operators:
                      - {type: filter, expr: 'attributes.appname == "cron"'}
                      - {type: copy, if: attributes.hostname != nil, from: attributes.hostname, to: 'resource["host.name"]'}
                  syslog/tcp:
                    protocol: rfc5424
                    enable_octet_counting: true
                    tcp: {listen_address: "127.0.0.1:%d"}
                processors:
                  attributes:
                    actions:
                      - {action: update, key: net.host.ip, value: any}
                      - {action: update, key: net.host.name, value: any}
                      - {action: update, key: net.host.port, value: any}
                      - {action: update, key: net.peer.ip, value: any}
                      - {action: update, key: net.peer.name, value: any}
                      - {action: update, key: net.peer.port, value: any}
                exporters:
                  otlp_http: {endpoint: "%s/0", encoding: json, compression: none}
                service:
                  telemetry: {metrics: {level: none}, logs: {encoding: json}}
                  pipelines:
                    logs: {receivers: [syslog, syslog/tcp], processors: [attributes], exporters: [otlp_http]}
                """
                        .formatted(udpPort, tcpPort, sink);
        return YamlReader.read(text, YamlLimits.defaults()).getFirst().toValue();
    }
}
