package dev.myriarch.lib.outbound;

import dev.myriarch.lib.http.protocol.ClientResponse;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An answer whose body is read while it comes. Closing it ends the connection. */
public final class HttpStream implements AutoCloseable {
    private final ClientResponse response;
    private final TimedConnection connection;
    private final InputStream body;

    HttpStream(ClientResponse response, TimedConnection connection) {
        this.response = response;
        this.connection = connection;
        body = new Explained(response.body(), connection);
    }

    public int status() {
        return response.status();
    }

    public Map<String, List<String>> headers() {
        return response.headers();
    }

    /** The first value of a header. */
    public Optional<String> header(String name) {
        return OutboundResponse.header(response.headers(), name);
    }

    /** What fails while it is read is an {@link OutboundException}. */
    public InputStream body() {
        return body;
    }

    @Override
    public void close() {
        connection.close();
    }

    private static final class Explained extends FilterInputStream {
        private final TimedConnection connection;

        Explained(InputStream in, TimedConnection connection) {
            super(in);
            this.connection = connection;
        }

        @Override
        public int read() throws IOException {
            try {
                return in.read();
            } catch (IOException e) {
                throw connection.explain(e);
            }
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            try {
                return in.read(target, offset, length);
            } catch (IOException e) {
                throw connection.explain(e);
            }
        }

        @Override
        public void close() {
            connection.close();
        }
    }
}
