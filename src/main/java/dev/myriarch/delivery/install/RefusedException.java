package dev.myriarch.delivery.install;

import dev.myriarch.lib.base.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A host gets no plan, or a person no command; the findings say why. */
public final class RefusedException extends RuntimeException {
    private final ErrorCode kind;
    private final transient List<InstallProblem> findings;
    private final transient Optional<Duration> retryAfter;

    private RefusedException(
            ErrorCode kind, List<InstallProblem> findings, Optional<Duration> retryAfter) {
        super(findings.getFirst().message());
        this.kind = Objects.requireNonNull(kind, "kind");
        this.findings = List.copyOf(findings);
        this.retryAfter = retryAfter;
    }

    static RefusedException of(ErrorCode kind, String code, String message) {
        return new RefusedException(
                kind, List.of(new InstallProblem(code, "", message)), Optional.empty());
    }

    static RefusedException of(ErrorCode kind, List<InstallProblem> findings) {
        return new RefusedException(kind, findings, Optional.empty());
    }

    /** What was sent is wrong. */
    static RefusedException invalid(List<InstallProblem> findings) {
        return new RefusedException(ErrorCode.VALIDATION_FAILED, findings, Optional.empty());
    }

    /** The same request succeeds later. */
    static RefusedException later(String code, Duration retryAfter, String message) {
        return new RefusedException(
                ErrorCode.UNAVAILABLE,
                List.of(new InstallProblem(code, "", message)),
                Optional.of(retryAfter));
    }

    public ErrorCode kind() {
        return kind;
    }

    /** At least one. */
    public List<InstallProblem> findings() {
        return findings;
    }

    public Optional<Duration> retryAfter() {
        return retryAfter;
    }
}
