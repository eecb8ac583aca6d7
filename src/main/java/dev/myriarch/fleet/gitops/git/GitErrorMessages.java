package dev.myriarch.fleet.gitops.git;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.outbound.OutboundException;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.jgit.errors.NoRemoteRepositoryException;
import org.eclipse.jgit.errors.TooLargeObjectInPackException;

/**
 * Turns a failed fetch into a message for operators, and classifies it as a fault of the remote or
 * of the local clone.
 */
final class GitErrorMessages {
    private static final int MAX_LENGTH = 300;

    private GitErrorMessages() {}

    /**
     * @param refusal what the Git server said
     */
    static String of(Throwable failure, GitSettings settings, Optional<String> refusal) {
        return refusal.or(() ->
                        causes(failure)
                                .flatMap(cause -> known(cause, settings).stream())
                                .findFirst())
                .orElseGet(() -> "the repository cannot be read: " + clean(failure));
    }

    /** Whether the Git server or the way to it is at fault, and not the clone. */
    static boolean isRemote(Throwable failure, GitSettings settings, Optional<String> refusal) {
        return refusal.isPresent()
                || causes(failure).anyMatch(cause -> known(cause, settings).isPresent());
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause).limit(10);
    }

    private static Optional<String> known(Throwable cause, GitSettings settings) {
        String message = String.valueOf(cause.getMessage());
        return switch (cause) {
            case OutboundException outbound
                    when outbound.kind() == OutboundException.Kind.TOO_LARGE ->
                    Optional.of(tooLarge(settings));
            case OutboundException outbound -> Optional.of(outbound.getMessage());
            case GitSsh.TooLargeException _ -> Optional.of(tooLarge(settings));
            case TooLargeObjectInPackException _ ->
                    Optional.of(UnpackedObjects.tooLarge(settings.limits().memory()).getMessage());
            case GitFailure own -> Optional.of(own.getMessage());
            case NoRemoteRepositoryException _ ->
                    Optional.of(
                            "there is no repository at %s, or this server cannot access it"
                                    .formatted(settings.url()));
            case Throwable _ when message.contains("No space left on device") ->
                    Optional.of(
                            "the disk that holds the clone is full; free up space or change gitops.cloneDir");
            case Throwable _ when message.contains("No more authentication methods") ->
                    Optional.of("the Git server rejected the key in gitops.auth.sshKeyFile");
            default -> Optional.empty();
        };
    }

    private static String tooLarge(GitSettings settings) {
        return "the Git server sent more than %d bytes for one commit; see gitops.maxRepoBytes, which counts files outside gitops.path too"
                .formatted(settings.limits().bytes());
    }

    /** One short line: part of it may come from the Git server. */
    private static String clean(Throwable failure) {
        return Ellipsis.after(
                String.valueOf(failure.getMessage()).replaceAll("\\p{Cntrl}+", " "), MAX_LENGTH);
    }
}
