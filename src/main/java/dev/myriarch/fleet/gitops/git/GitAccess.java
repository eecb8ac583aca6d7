package dev.myriarch.fleet.gitops.git;

import java.util.Optional;
import org.eclipse.jgit.transport.Transport;

/** The way to the Git server, for one fetch. */
interface GitAccess extends AutoCloseable {
    /** Lets the transport go this way. */
    void prepare(Transport transport);

    /** Why the Git server did not let us in, when it said so. */
    Optional<String> refusal();

    @Override
    void close();

    /** A repository on this machine needs no connection. */
    record Local() implements GitAccess {
        @Override
        public void prepare(Transport transport) {}

        @Override
        public Optional<String> refusal() {
            return Optional.empty();
        }

        @Override
        public void close() {}
    }
}
