package dev.myriarch.myrctl.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/** The process's standard output. It keeps why a write failed, which a PrintWriter discards. */
public final class StandardOutput extends OutputStream {
    private final OutputStream out = new FileOutputStream(FileDescriptor.out);
    private volatile Optional<String> failure = Optional.empty();

    /** Empty also if the reader has closed the pipe, as {@code head} does on purpose. */
    public Optional<String> failure() {
        return failure.filter(reason -> !reason.contains("Broken pipe"));
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        try {
            out.write(bytes, offset, length);
        } catch (IOException e) {
            failure = Optional.of(FileErrors.of(e));
            throw e;
        }
    }
}
