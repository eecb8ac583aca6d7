package dev.myriarch.sim.torture;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.sim.torture.RawPeer.Heard;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/** Messages that are strange, too large or wrong. */
final class MessageCases {
    static final List<TortureCase> ALL =
            List.of(
                    new TortureCase(
                            "unknown-fields",
                            "Fields from a later protocol version are tolerated",
                            CaseSeverity.MEDIUM,
                            MessageCases::unknownFields),
                    new TortureCase(
                            "unknown-capabilities",
                            "Capability bits from a later version are tolerated",
                            CaseSeverity.MEDIUM,
                            MessageCases::unknownCapabilities),
                    new TortureCase(
                            "fragments",
                            "A message may come in fragments, with a ping between them",
                            CaseSeverity.MEDIUM,
                            MessageCases::fragments),
                    new TortureCase(
                            "wrong-header",
                            "A message whose header is not 0 is refused",
                            CaseSeverity.LOW,
                            MessageCases::wrongHeader),
                    new TortureCase(
                            "largest-message",
                            "A message of the maximum size is accepted",
                            CaseSeverity.MEDIUM,
                            server -> size(server, 0)),
                    new TortureCase(
                            "too-large-message",
                            "A message one byte over the limit is refused",
                            CaseSeverity.HIGH,
                            server -> size(server, 1)),
                    new TortureCase(
                            "gzip-bomb",
                            "A small body that decompresses to 256 MiB is refused, and others are answered meanwhile",
                            CaseSeverity.HIGH,
                            MessageCases::gzipBomb));

    private static final int FIELD_OF_LATER = 900;
    private static final int BOMB = 256 << 20;

    private MessageCases() {}

    private static AgentToServer.Builder first() {
        return ServerUnderTest.first(ServerUnderTest.newUid(), ServerUnderTest.newHost());
    }

    private static CaseOutcome unknownFields(ServerUnderTest server) throws IOException {
        return ordinary(server, first().setUnknownFields(later(100)).build());
    }

    private static UnknownFieldSet later(int size) {
        return UnknownFieldSet.newBuilder()
                .addField(
                        FIELD_OF_LATER,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(ByteString.copyFrom(new byte[size]))
                                .build())
                .build();
    }

    private static CaseOutcome unknownCapabilities(ServerUnderTest server) throws IOException {
        AgentToServer.Builder message = first();
        return ordinary(
                server, message.setCapabilities(message.getCapabilities() | 1L << 40).build());
    }

    private static CaseOutcome ordinary(ServerUnderTest server, AgentToServer message)
            throws IOException {
        try (RawPeer peer = server.connect()) {
            peer.send(message);
            return ResponseChecks.ordinary(peer.hear());
        }
    }

    private static CaseOutcome fragments(ServerUnderTest server) throws IOException {
        byte[] message = RawPeer.framed(first().build());
        int third = message.length / 3;
        try (RawPeer peer = server.connect()) {
            peer.frame(false, RawPeer.BINARY, Arrays.copyOfRange(message, 0, third));
            peer.frame(true, RawPeer.PING, new byte[] {1});
            peer.frame(false, RawPeer.CONTINUATION, Arrays.copyOfRange(message, third, 2 * third));
            peer.frame(
                    true,
                    RawPeer.CONTINUATION,
                    Arrays.copyOfRange(message, 2 * third, message.length));
            return ResponseChecks.ordinary(peer.hear());
        }
    }

    private static CaseOutcome wrongHeader(ServerUnderTest server) throws IOException {
        byte[] message = RawPeer.framed(first().build());
        message[0] = 1;
        try (RawPeer peer = server.connect()) {
            peer.frame(true, RawPeer.BINARY, message);
            return ResponseChecks.refusal(peer.hear());
        }
    }

    /**
     * @param more bytes than allowed
     */
    private static CaseOutcome size(ServerUnderTest server, int more) throws IOException {
        int wanted = server.maxMessageBytes() + more;
        AgentToServer.Builder message = first();
        int without = RawPeer.framed(message.setUnknownFields(later(wanted / 2)).build()).length;
        int padding = wanted / 2 + wanted - without;
        byte[] framed = RawPeer.framed(message.setUnknownFields(later(padding)).build());
        // The length of the padding may take a byte more or less than that of the first try.
        if (framed.length != wanted) {
            framed =
                    RawPeer.framed(
                            message.setUnknownFields(later(padding + wanted - framed.length))
                                    .build());
        }
        try (RawPeer peer = server.connect()) {
            Heard heard;
            try {
                peer.frame(true, RawPeer.BINARY, framed);
                heard = peer.hear();
            } catch (IOException refusedWhileSending) {
                heard = peer.hear();
            }
            return more == 0 ? ResponseChecks.ordinary(heard) : ResponseChecks.refusal(heard);
        }
    }

    private static CaseOutcome gzipBomb(ServerUnderTest server) throws IOException {
        byte[] bomb = bomb();
        try (Socket socket = RawPeer.open(server.target())) {
            OutputStream out = socket.getOutputStream();
            StringBuilder head = new StringBuilder();
            head.append("POST ").append(server.target().url().getRawPath()).append(" HTTP/1.1\r\n");
            head.append("Host: ").append(server.target().url().getRawAuthority()).append("\r\n");
            head.append("Content-Type: application/x-protobuf\r\nContent-Encoding: gzip\r\n");
            head.append("Content-Length: ").append(bomb.length).append("\r\n");
            server.target()
                    .headers()
                    .forEach((name, value) ->
                            head.append(name).append(": ").append(value).append("\r\n"));
            out.write(head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1));
            out.write(bomb);
            out.flush();
            InputStream in = socket.getInputStream();
            int status = RawPeer.status(RawPeer.head(in));
            boolean refused = status >= 400 && status < 500;
            return CaseOutcome.of(refused && server.isAlive(), "answered with " + status);
        }
    }

    /** A valid message with a field of zeros. */
    private static byte[] bomb() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream zip = new GZIPOutputStream(bytes)) {
            CodedOutputStream message = CodedOutputStream.newInstance(zip);
            first().build().writeTo(message);
            message.writeTag(FIELD_OF_LATER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            message.writeUInt32NoTag(BOMB);
            message.flush();
            byte[] zeros = new byte[1 << 20];
            for (int i = 0; i < BOMB / zeros.length; i++) {
                zip.write(zeros);
            }
        }
        return bytes.toByteArray();
    }
}
