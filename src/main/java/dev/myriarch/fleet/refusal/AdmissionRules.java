package dev.myriarch.fleet.refusal;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Optional;

/** Decides whether an administrator may admit a refused host, and says why. Pure. */
public final class AdmissionRules {
    private static final String REINSTALL =
            "run myrctl agent reenroll --whole-host, then the installer with a valid token";

    private AdmissionRules() {}

    /** How a refused host can be admitted. */
    public enum Eligibility implements LowerCaseEnum {
        /** The backup corroborates it, so it is admitted in bulk. */
        READY,
        /** Only by its ID. */
        REVIEW,
        NEVER
    }

    /** The outcome, and its reason for people. */
    public record Assessment(Eligibility eligibility, String detail) {}

    public static Assessment assess(RefusedHost host) {
        return obstacle(host)
                .map(text -> new Assessment(Eligibility.NEVER, text))
                .or(() -> doubt(host).map(text -> new Assessment(Eligibility.REVIEW, text)))
                .orElseGet(() ->
                        new Assessment(
                                Eligibility.READY,
                                host.cause() == RefusedHost.Cause.RESTORED
                                        ? "has the credential and the address in the backup"
                                        : "claims to be this host, from its address in the backup"));
    }

    private static Optional<String> obstacle(RefusedHost host) {
        String subject =
                host.sharedToken()
                        .map(name -> "the enrollment token " + name)
                        .orElse("its credential");
        return switch (host.cause()) {
            case DECOMMISSIONED -> Optional.of("the host was decommissioned");
            case REVOKED ->
                    Optional.of(
                            subject
                                    + " was revoked or replaced; if you trust the host, "
                                    + REINSTALL);
            case EXPIRED -> Optional.of(subject + " has expired; " + REINSTALL);
            case RESTORED, UNKNOWN -> {
                boolean isGone =
                        host.stored().isEmpty()
                                && host.loggedRevocation()
                                        .filter(LoggedRevocation.Cause::endsHost)
                                        .isPresent();
                if (isGone || is(host, RefusedHost.Standing.REVOKED)) {
                    yield Optional.of("names a host that was revoked or decommissioned");
                }
                yield host.cause() == RefusedHost.Cause.UNKNOWN
                                && is(host, RefusedHost.Standing.ONLINE)
                        ? Optional.of("claims to be a host that is online with another credential")
                        : Optional.empty();
            }
        };
    }

    private static Optional<String> doubt(RefusedHost host) {
        boolean isUnknown = host.cause() == RefusedHost.Cause.UNKNOWN;
        if (host.sharedToken().isPresent()) {
            return Optional.of(
                    "the enrollment token %s; admitting it admits all of its holders"
                            .formatted(host.sharedToken().get()));
        }
        if (host.attempts().hasSeveralPeers()) {
            return Optional.of(
                    "comes from several addresses or agents, like a copied host or an enrollment token");
        }
        if (isUnknown && host.collector().isEmpty()) {
            return Optional.of(
                    "has not said which host it is; the server asks after a restore, and while changes are stopped");
        }
        if (host.loggedRevocation().isPresent()) {
            return Optional.of("the log has a revocation of this host's credential or token");
        }
        if (host.attempts().hasRival()) {
            return Optional.of("another refused credential names the same host");
        }
        if (host.stored().isEmpty()) {
            return Optional.of(
                    isUnknown
                            ? "claims to be a host that the database lacks; admitting it needs a token"
                            : "the backup has the credential, but no agent of it");
        }
        String earlier = host.stored().get().client();
        if (!earlier.equals(host.attempts().client())) {
            return Optional.of(
                    "the host's last address was "
                            + (earlier.isEmpty() ? "not recorded" : earlier));
        }
        return isUnknown && !is(host, RefusedHost.Standing.AWAITED)
                ? Optional.of("claims to be a host that has no credential that awaits admission")
                : Optional.empty();
    }

    private static boolean is(RefusedHost host, RefusedHost.Standing standing) {
        return host.stored().filter(stored -> stored.standing() == standing).isPresent();
    }
}
