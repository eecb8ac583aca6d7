package dev.myriarch.fleet.gitops.git;

import dev.myriarch.lib.http.net.Deadline;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.jgit.transport.RemoteSession;
import org.eclipse.jgit.transport.RemoteSession2;

/**
 * An SSH session whose programs may send so many bytes together, errors among them, and for so
 * long: the limit of JGit is one for each read, and a server that sends a byte now and then would
 * keep it for ever.
 */
final class BoundedSession implements RemoteSession2 {
    private final RemoteSession session;
    private final AtomicLong left;
    private final long memory;
    private final Deadline deadline;

    /**
     * @param memory for everything that is unpacked at once
     */
    BoundedSession(RemoteSession session, long bytes, long memory, Deadline deadline) {
        this.session = session;
        this.left = new AtomicLong(bytes);
        this.memory = memory;
        this.deadline = deadline;
    }

    @Override
    public Process exec(String command, int timeout) throws IOException {
        return new Bounded(session.exec(command, timeout));
    }

    @Override
    public Process exec(String command, Map<String, String> environment, int timeout)
            throws IOException {
        return session instanceof RemoteSession2 newer
                ? new Bounded(newer.exec(command, environment, timeout))
                : exec(command, timeout);
    }

    @Override
    public void disconnect() {
        session.disconnect();
    }

    private final class Bounded extends Process {
        private final Process process;

        Bounded(Process process) {
            this.process = process;
        }

        @Override
        public InputStream getInputStream() {
            return BoundedMessages.ofProtocol(bounded(process.getInputStream()), memory);
        }

        private InputStream bounded(InputStream stream) {
            return new FilterInputStream(stream) {
                @Override
                public int read() throws IOException {
                    return count(in.read(), 1);
                }

                @Override
                public int read(byte[] target, int offset, int length) throws IOException {
                    int read = in.read(target, offset, length);
                    return count(read, read);
                }
            };
        }

        private int count(int result, int bytes) throws IOException {
            if (left.addAndGet(result < 0 ? 0 : -bytes) < 0) {
                throw new GitSsh.TooLargeException();
            }
            Duration _ = deadline.left();
            return result;
        }

        @Override
        public OutputStream getOutputStream() {
            return process.getOutputStream();
        }

        @Override
        public InputStream getErrorStream() {
            return BoundedMessages.ofErrors(bounded(process.getErrorStream()), memory);
        }

        @Override
        public int waitFor() throws InterruptedException {
            return process.waitFor();
        }

        @Override
        public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
            return process.waitFor(timeout, unit);
        }

        @Override
        public int exitValue() {
            return process.exitValue();
        }

        @Override
        public void destroy() {
            process.destroy();
        }
    }
}
