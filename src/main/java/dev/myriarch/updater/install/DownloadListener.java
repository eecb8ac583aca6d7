package dev.myriarch.updater.install;

/** Receives the progress of a package download, on the thread that downloads. */
@FunctionalInterface
public interface DownloadListener {
    /** The archive is complete and its verification starts. */
    void completed();

    /**
     * Not called when the size of the archive is unknown.
     *
     * @param percent from 0 to 100; it falls when a download starts again
     */
    default void progressed(int percent) {}
}
