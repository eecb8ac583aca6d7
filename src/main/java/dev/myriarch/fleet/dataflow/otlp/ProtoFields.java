package dev.myriarch.fleet.dataflow.otlp;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * A cursor over the fields of one protobuf message. A field that the caller doesn't read is skipped
 * without being decoded, and nested messages share the array. Confined to one thread.
 */
final class ProtoFields {
    private final byte[] bytes;
    private final int offset;
    private final CodedInputStream in;
    private int tag;
    private boolean isUnread;

    ProtoFields(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    private ProtoFields(byte[] bytes, int offset, int length) {
        this.bytes = bytes;
        this.offset = offset;
        in = CodedInputStream.newInstance(bytes, offset, length);
    }

    /** Moves to the next field; false at the end of the message. */
    boolean next() throws IOException {
        if (isUnread) {
            boolean _ = in.skipField(tag);
        }
        tag = in.readTag();
        int type = WireFormat.getTagWireType(tag);
        if (type == WireFormat.WIRETYPE_START_GROUP || type == WireFormat.WIRETYPE_END_GROUP) {
            throw new InvalidProtocolBufferException("OTLP has no groups");
        }
        isUnread = tag != 0;
        return isUnread;
    }

    /** Whether this is the message or string field with this number. */
    boolean isBytes(int field) {
        return is(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    }

    boolean isFixed64(int field) {
        return is(field, WireFormat.WIRETYPE_FIXED64);
    }

    boolean isVarint(int field) {
        return is(field, WireFormat.WIRETYPE_VARINT);
    }

    private boolean is(int field, int type) {
        return tag == (field << 3 | type);
    }

    ProtoFields message() throws IOException {
        isUnread = false;
        int length = in.readRawVarint32();
        int start = offset + in.getTotalBytesRead();
        in.skipRawBytes(length);
        return new ProtoFields(bytes, start, length);
    }

    String text() throws IOException {
        isUnread = false;
        return in.readString();
    }

    long fixed64() throws IOException {
        isUnread = false;
        return in.readFixed64();
    }

    long varint() throws IOException {
        isUnread = false;
        return in.readInt64();
    }

    /** Reads an {@code AnyValue}; a value that is no string or integer gives an empty text. */
    String stringValue() throws IOException {
        ProtoFields value = message();
        String text = "";
        while (value.next()) {
            if (value.isBytes(1)) {
                text = value.text();
            } else if (value.isVarint(3)) {
                text = Long.toString(value.varint());
            }
        }
        return text;
    }

    /** Reads a {@code KeyValue}, and adds it to {@code attributes} if its key is wanted. */
    void attribute(Set<String> wanted, Map<String, String> attributes) throws IOException {
        ProtoFields pair = message();
        String key = "";
        String value = "";
        while (pair.next()) {
            if (pair.isBytes(1)) {
                key = pair.text();
            } else if (pair.isBytes(2) && (key.isEmpty() || wanted.contains(key))) {
                value = pair.stringValue();
            }
        }
        if (wanted.contains(key)) {
            attributes.put(key, value);
        }
    }

    /** Reads a message for the wanted attributes in its field with this number. */
    Map<String, String> attributes(int field, Set<String> wanted) throws IOException {
        ProtoFields owner = message();
        Map<String, String> attributes = new HashMap<>();
        while (owner.next()) {
            if (owner.isBytes(field)) {
                owner.attribute(wanted, attributes);
            }
        }
        return attributes;
    }
}
