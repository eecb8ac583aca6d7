package dev.myriarch.fleet.gitops.git;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.function.Consumer;
import org.eclipse.jgit.internal.storage.file.FileRepository;
import org.eclipse.jgit.lib.ObjectChecker;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.ProgressMonitor;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;
import org.eclipse.jgit.transport.PackParser;
import org.eclipse.jgit.util.NB;
import org.jspecify.annotations.Nullable;

/** A repository on the disk that takes no pack which could exhaust the memory. */
final class BoundedRepository extends FileRepository {
    /** JGit keeps some 100 bytes for each. */
    private static final int MOST_OBJECTS = 500_000;

    /** Name, version and number of objects. */
    private static final int PACK_HEADER = 12;

    private final long memory;
    private Consumer<@Nullable ObjectChecker> watch = _ -> {};

    /**
     * @param memory for everything that is unpacked at once; see {@link UnpackedObjects}
     */
    BoundedRepository(File folder, long memory) throws IOException {
        super(new FileRepositoryBuilder().setGitDir(folder).setBare().setup());
        this.memory = memory;
    }

    /** The clone is made anew before it needs tidying, which would go on while it is deleted. */
    @Override
    public void autoGC(ProgressMonitor monitor) {}

    /**
     * @param setter gives the transport of a fetch the checker of unpacked objects
     */
    void watchWith(Consumer<@Nullable ObjectChecker> setter) {
        watch = setter;
    }

    @Override
    public ObjectInserter newObjectInserter() {
        return new Inserter(super.newObjectInserter());
    }

    private final class Inserter extends ObjectInserter.Filter {
        private final ObjectInserter inserter;

        Inserter(ObjectInserter inserter) {
            this.inserter = inserter;
        }

        @Override
        protected ObjectInserter delegate() {
            return inserter;
        }

        /** The header is all that JGit knows when it makes room for the objects. */
        @Override
        public PackParser newPackParser(InputStream pack) throws IOException {
            byte[] header = pack.readNBytes(PACK_HEADER);
            if (header.length == PACK_HEADER && objects(header) > MOST_OBJECTS) {
                throw new GitFailure(
                        "the commit has more than %d files and directories; keep the objects in a smaller repository"
                                .formatted(MOST_OBJECTS));
            }
            PackParser parser =
                    super.newPackParser(
                            new SequenceInputStream(new ByteArrayInputStream(header), pack));
            // An object and its Git delta are both in memory before either is counted.
            parser.setMaxObjectSizeLimit(memory / 2);
            watch.accept(new UnpackedObjects(memory));
            return parser;
        }

        /** A transport that still has it would ask for the whole history as well. */
        @Override
        public void close() {
            watch.accept(null);
            super.close();
        }

        private static long objects(byte[] header) {
            return NB.decodeUInt32(header, PACK_HEADER - Integer.BYTES);
        }
    }
}
