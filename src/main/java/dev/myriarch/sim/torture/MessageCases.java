package dev.myriarch.sim.torture;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import dev.myriarch.opamp.proto.AgentToServer;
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
                            Severity.MEDIUM,
                            MessageCases::unknownFields),
                    new TortureCase(
                            "unknown-capabilities",
                            "Capability bits from a later version are tolerated",
                            Severity.MEDIUM,
                            MessageCases::unknownCapabilities),
                    new TortureCase(
                            "fragments",
                            "A message may come in fragments, with a ping between them",
                            Severity.MEDIUM,
                            MessageCases::fragments),
                    new TortureCase(
                            "wrong-header",
                            "A message whose header is not 0 is refused",
                            Severity.LOW,
                            MessageCases::wrongHeader),
                    new TortureCase(
                            "largest-message",
                            "A message of the maximum size is accepted",
                            Severity.MEDIUM,
                            victim -> size(victim, 0)),
                    new TortureCase(
                            "too-large-message",
                            "A message one byte over the limit is refused",
                            Severity.HIGH,
                            victim -> size(victim, 1)),
                    new TortureCase(
                            "gzip-bomb",
                            "A small body that decompresses to 256 MiB is refused, and others are answered meanwhile",
                            Severity.HIGH,
                            MessageCases::gzipBomb));

    private static final int FIELD_OF_LATER = 900;
    private static final int BOMB = 256 << 20;

    private MessageCases() {}

    private static AgentToServer.Builder first() {
        return Victim.first(Victim.newUid(), Victim.newHost());
    }

    private static Finding unknownFields(Victim victim) throws IOException {
        return ordinary(victim, first().setUnknownFields(later(100)).build());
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

    private static Finding unknownCapabilities(Victim victim) throws IOException {
        AgentToServer.Builder message = first();
        return ordinary(
                victim, message.setCapabilities(message.getCapabilities() | 1L << 40).build());
    }

    private static Finding ordinary(Victim victim, AgentToServer message) throws IOException {
        try (RawPeer peer = victim.connect()) {
            peer.send(message);
            return Answers.ordinary(peer.hear());
        }
    }

    private static Finding fragments(Victim victim) throws IOException {
        byte[] message = RawPeer.framed(first().build());
        int third = message.length / 3;
        try (RawPeer peer = victim.connect()) {
            peer.frame(false, RawPeer.BINARY, Arrays.copyOfRange(message, 0, third));
            peer.frame(true, RawPeer.PING, new byte[] {1});
            peer.frame(false, RawPeer.CONTINUATION, Arrays.copyOfRange(message, third, 2 * third));
            peer.frame(
                    true,
                    RawPeer.CONTINUATION,
                    Arrays.copyOfRange(message, 2 * third, message.length));
            return Answers.ordinary(peer.hear());
        }
    }

    private static Finding wrongHeader(Victim victim) throws IOException {
        byte[] message = RawPeer.framed(first().build());
        message[0] = 1;
        try (RawPeer peer = victim.connect()) {
            peer.frame(true, RawPeer.BINARY, message);
            return Answers.refusal(peer.hear());
        }
    }

    /**
     * @param more bytes than allowed
     */
    private static Finding size(Victim victim, int more) throws IOException {
        int wanted = victim.maxMessageBytes() + more;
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
        try (RawPeer peer = victim.connect()) {
            Heard heard;
            try {
                peer.frame(true, RawPeer.BINARY, framed);
                heard = peer.hear();
            } catch (IOException refusedWhileSending) {
                heard = peer.hear();
            }
            return more == 0 ? Answers.ordinary(heard) : Answers.refusal(heard);
        }
    }

    private static Finding gzipBomb(Victim victim) throws IOException {
        byte[] bomb = bomb();
        try (Socket socket = RawPeer.open(victim.target())) {
            OutputStream out = socket.getOutputStream();
            StringBuilder head = new StringBuilder();
            head.append("POST ").append(victim.target().url().getRawPath()).append(" HTTP/1.1\r\n");
            head.append("Host: ").append(victim.target().url().getRawAuthority()).append("\r\n");
            head.append("Content-Type: application/x-protobuf\r\nContent-Encoding: gzip\r\n");
            head.append("Content-Length: ").append(bomb.length).append("\r\n");
            victim.target()
                    .headers()
                    .forEach((name, value) ->
                            head.append(name).append(": ").append(value).append("\r\n"));
            out.write(head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1));
            out.write(bomb);
            out.flush();
            InputStream in = socket.getInputStream();
            int status = RawPeer.status(RawPeer.head(in));
            boolean refused = status >= 400 && status < 500;
            return Finding.of(refused && victim.isAlive(), "answered with " + status);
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
