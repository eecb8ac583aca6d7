package dev.myriarch.lib.websocket;

import dev.myriarch.lib.http.transport.UpgradedConnection;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;

/** A connection without deadlines, which nobody stops; tests say what is read and written. */
abstract class QuietConnection implements UpgradedConnection {
    @Override
    public void write(ByteBuffer... sources) {}

    @Override
    public void readDeadline(Duration limit) {}

    @Override
    public void onSilence(Duration limit, Runnable action) {}

    @Override
    public void writeDeadline(Duration limit) {}

    @Override
    public boolean expired() {
        return false;
    }

    @Override
    public InetSocketAddress remoteAddress() {
        return InetSocketAddress.createUnresolved("peer", 1);
    }

    @Override
    public void onStopping(Runnable action) {}

    @Override
    public void abort() {}
}
