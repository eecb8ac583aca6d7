package dev.myriarch.delivery.opamp.decision;

import dev.myriarch.delivery.opamp.wire.CapabilityBits;
import dev.myriarch.distribution.artifact.HostPackageOffer;
import dev.myriarch.distribution.artifact.UpdaterOffer;
import dev.myriarch.fleet.agent.PackageReport;
import dev.myriarch.fleet.agent.ReportedField;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides whether an updater is sent the package that it is offered. An updater reports the hash of
 * an offer as soon as it begins with it, so the status tells how that ended.
 */
public final class PackageRule {
    private PackageRule() {}

    /** Why an offer is sent. */
    public enum Reason implements LowerCaseEnum {
        /** The updater does not know it. */
        NEW,

        /** It failed before, on another connection or before the offer was made again. */
        RETRY,

        /** It takes so long that its download token gets old. */
        TOKEN
    }

    /**
     * What was sent last on a connection.
     *
     * @param offeredAt of the offer: a repeated offer counts as a new offer
     * @param at when it was sent
     */
    public record Sent(ConfigHash packages, Instant offeredAt, Instant at) {
        public static Sent of(UpdaterOffer offer, Instant now) {
            return new Sent(offer.allPackagesHash(), offer.offeredAt(), now);
        }

        boolean isOf(UpdaterOffer offer) {
            return offeredAt.equals(offer.offeredAt()) && packages.equals(offer.allPackagesHash());
        }
    }

    /**
     * @param lifetime of download tokens; zero: without an end
     */
    static Optional<Reason> due(SessionState state, Duration lifetime, Instant now) {
        KnownAgent agent = state.agent();
        Optional<UpdaterOffer> offer = agent.wanted().packages();
        if (offer.isEmpty()
                || agent.kind() != AgentKind.UPDATER
                || !CapabilityBits.has(agent.capabilities(), CapabilityBits.ACCEPTS_PACKAGES)) {
            return Optional.empty();
        }
        Optional<Sent> sent = state.offers().sentPackages().filter(last -> last.isOf(offer.get()));
        return sent.filter(last -> now.isBefore(last.at().plus(OfferHistory.PAUSE))).isPresent()
                ? Optional.empty()
                : due(
                        offer.get(),
                        agent.contents().fields().get(ReportedField.PACKAGES),
                        sent,
                        new Clock(lifetime, now));
    }

    private record Clock(Duration lifetime, Instant now) {
        /** A token that another connection sent is as old as the offer at most. */
        boolean isHalfOver(UpdaterOffer offer, Optional<Sent> sent) {
            Instant minted = sent.map(Sent::at).orElse(offer.offeredAt());
            return !lifetime.isZero() && !now.isBefore(minted.plus(lifetime.dividedBy(2)));
        }
    }

    private static Optional<Reason> due(
            UpdaterOffer offer, Optional<PackageReport> report, Optional<Sent> sent, Clock clock) {
        ConfigHash packages = offer.allPackagesHash();
        if (report.flatMap(PackageReport::offered).filter(packages::equals).isEmpty()) {
            return Optional.of(Reason.NEW);
        }
        return switch (status(report.get(), offer.name())) {
            case INSTALLED -> Optional.empty();
            // A collector is tried again on a new connection, a host package only with a new offer.
            case INSTALL_FAILED ->
                    sent.isPresent() || offer instanceof HostPackageOffer
                            ? Optional.empty()
                            : Optional.of(Reason.RETRY);
            case INSTALL_PENDING, INSTALLING, DOWNLOADING ->
                    offer.file().isPresent() && clock.isHalfOver(offer, sent)
                            ? Optional.of(Reason.TOKEN)
                            : Optional.empty();
        };
    }

    /** An updater that does not say has not begun. */
    private static PackageReport.Status status(PackageReport report, String name) {
        PackageReport.State state = report.packages().get(name);
        return state == null ? PackageReport.Status.INSTALL_PENDING : state.status();
    }
}
