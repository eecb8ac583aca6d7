package dev.myriarch.lib.http.server;

import dev.myriarch.lib.http.net.PeerMemory;
import dev.myriarch.lib.http.protocol.ByteSource;
import dev.myriarch.lib.http.protocol.RequestFailure;
import dev.myriarch.lib.http.transport.HttpConnection;
import java.io.IOException;

/** Reads request heads, which take room of their peer too. Confined to the thread that reads. */
final class HeadBytes implements ByteSource {
    private final HttpConnection connection;
    private final PeerMemory.Hold hold;
    private long count;

    HeadBytes(HttpConnection connection, PeerMemory.Hold hold) {
        this.connection = connection;
        this.hold = hold;
    }

    /** Another head begins, of which so many bytes are here already. */
    void begin(int buffered) {
        hold.close();
        hold.move(PeerMemory.Kind.ANONYMOUS);
        count = buffered;
    }

    /** Of the present head, and what came along with it. */
    long count() {
        return count;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        int read = connection.read(target, offset, length);
        count += Math.max(0, read);
        if (!hold.resize(count)) {
            throw new RequestFailure(503, "too many requests arrive at once; try again");
        }
        return read;
    }
}
