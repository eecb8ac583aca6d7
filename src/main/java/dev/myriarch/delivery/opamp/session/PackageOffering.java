package dev.myriarch.delivery.opamp.session;

import com.google.protobuf.ByteString;
import dev.myriarch.delivery.opamp.decision.PackageRule;
import dev.myriarch.delivery.opamp.decision.SessionState;
import dev.myriarch.delivery.opamp.spi.OpampMetrics;
import dev.myriarch.delivery.opamp.spi.OpampPorts;
import dev.myriarch.distribution.artifact.HostPackageOffer;
import dev.myriarch.distribution.artifact.PackageOffer;
import dev.myriarch.distribution.artifact.Relay;
import dev.myriarch.distribution.artifact.UpdaterOffer;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentEventType;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.agent.HostState;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.proto.DownloadableFile;
import dev.myriarch.lib.proto.Header;
import dev.myriarch.lib.proto.Headers;
import dev.myriarch.lib.proto.PackageAvailable;
import dev.myriarch.lib.proto.PackageType;
import dev.myriarch.lib.proto.PackagesAvailable;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.domain.AgentKind;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads what updaters are offered, and puts it into answers. Thread-safe. */
final class PackageOffering {
    private static final Logger LOG = System.getLogger("dev.myriarch.opamp");

    private final OpampPorts.Packages ports;
    private final AgentStore agents;
    private final ChangeWriter writer;
    private final OpampMetrics metrics;

    PackageOffering(
            OpampPorts.Packages ports,
            AgentStore agents,
            ChangeWriter writer,
            OpampMetrics metrics) {
        this.ports = ports;
        this.agents = agents;
        this.writer = writer;
        this.metrics = metrics;
    }

    Duration tokenLifetime() {
        return ports.tokens().lifetime();
    }

    /** The state of a session whose agent was just read, with the offer if it is an updater. */
    SessionState read(SessionState state) {
        return state.agent().kind() == AgentKind.UPDATER
                ? state.withAgent(state.agent().withPackages(ports.offers().current(state.id())))
                : state;
    }

    /**
     * Adds the offer to an answer; what fails on the way is owed with the next one. The caller has
     * the turn.
     */
    void send(
            AgentSession session,
            PackageRule.Reason reason,
            Instant now,
            ServerToAgent.Builder answer) {
        Optional<UpdaterOffer> wanted = session.state().agent().wanted().packages();
        if (wanted.isEmpty()) {
            return;
        }
        UpdaterOffer offer = wanted.get();
        // A host may have gone back to an older updater since the offer was made.
        Optional<Agent> updater = agents.find(session.id()).filter(each -> accepts(each, offer));
        Optional<ByteString> signature =
                offer.file().isPresent()
                        ? signature(offer.file().get())
                        : Optional.of(ByteString.EMPTY);
        if (signature.isEmpty()) {
            LOG.log(
                    Level.WARNING,
                    "agent {0}: the bundle of artifact {1} has changed; not offered",
                    session.id(),
                    offer.file().orElseThrow().artifact());
            session.wantRefresh();
        } else if (updater.isPresent()) {
            PackagesAvailable packages = packages(offer, updater.get(), signature.get(), now);
            tell(session, reason, offer, now);
            answer.setPackagesAvailable(packages);
        }
        sent(session, offer, now);
    }

    private static boolean accepts(Agent updater, UpdaterOffer offer) {
        return !(offer instanceof HostPackageOffer host)
                || HostState.of(updater).accepts(host.request().hostPackage());
    }

    /** Without its parts it counts as sent, so that the next heartbeats do not ask again. */
    private static void sent(AgentSession session, UpdaterOffer offer, Instant now) {
        SessionState state = session.state();
        session.state(
                state.withOffers(state.offers().withPackages(PackageRule.Sent.of(offer, now))));
    }

    private void tell(
            AgentSession session, PackageRule.Reason reason, UpdaterOffer offer, Instant now) {
        metrics.packagesOffered(reason.text());
        Map<String, String> details =
                new TreeMap<>(Map.of("version", offer.version(), "reason", reason.text()));
        offer.file().ifPresent(file -> details.put("artifact", file.artifact().toString()));
        String text = text(reason) + " " + offer.version();
        if (offer instanceof HostPackageOffer) {
            details.put("package", offer.name());
            text += " of the package " + offer.name();
        }
        writer.event(session.id(), now, AgentEventType.PACKAGE_OFFERED, text, details);
    }

    private static String text(PackageRule.Reason reason) {
        return switch (reason) {
            case NEW -> "offered the version";
            case RETRY -> "offered once more, after it failed, the version";
            case TOKEN -> "offered again, with a fresh download token, the version";
        };
    }

    /** The bundle, if it still is the one of the offer; nothing for an archive without one. */
    private Optional<ByteString> signature(PackageOffer.Content content) {
        if (content.bundleSha256().isEmpty()) {
            return Optional.of(ByteString.EMPTY);
        }
        return ports.bundles()
                .find(content.artifact())
                .filter(bundle -> Sha256.hex(bundle).equals(content.bundleSha256().get()))
                .map(ByteString::copyFrom);
    }

    private PackagesAvailable packages(
            UpdaterOffer offer, Agent updater, ByteString signature, Instant now) {
        PackageAvailable.Builder available =
                switch (offer) {
                    case PackageOffer _ ->
                            PackageAvailable.newBuilder()
                                    .setType(PackageType.PackageType_TopLevel)
                                    .setVersion("v" + offer.version());
                    case HostPackageOffer _ ->
                            PackageAvailable.newBuilder()
                                    .setType(PackageType.PackageType_Addon)
                                    .setVersion(offer.version());
                };
        available.setHash(ByteString.copyFrom(offer.packageHash().toBytes()));
        if (offer.file().isPresent()) {
            available.setFile(file(offer, updater, now).setSignature(signature));
        }
        return PackagesAvailable.newBuilder()
                .putPackages(offer.name(), available.build())
                .setAllPackagesHash(ByteString.copyFrom(offer.allPackagesHash().toBytes()))
                .build();
    }

    private DownloadableFile.Builder file(UpdaterOffer offer, Agent updater, Instant now) {
        PackageOffer.Content content = offer.file().orElseThrow();
        String token = ports.tokens().mint(offer.updater(), content.artifact(), now).reveal();
        Headers.Builder headers =
                Headers.newBuilder().addHeaders(header("Authorization", "Bearer " + token));
        relayHeaders(updater, offer, now)
                .forEach((name, value) -> headers.addHeaders(header(name, value)));
        return DownloadableFile.newBuilder()
                .setDownloadUrl(
                        ports.addresses()
                                .of(endpoint(updater), content.artifact(), content.fileName()))
                .setContentHash(ByteString.copyFrom(HexFormat.of().parseHex(content.sha256())))
                .setHeaders(headers);
    }

    private static Header header(String name, String value) {
        return Header.newBuilder().setKey(name).setValue(value).build();
    }

    /**
     * Names the relay that the host may ask before the server. A relay is told the key that hosts
     * will show; updaters that know nothing of relays pass these headers on to the server.
     */
    private Map<String, String> relayHeaders(Agent updater, UpdaterOffer offer, Instant now) {
        if (!updater.description().attribute(Brand.RELAY_URL_ATTRIBUTE).isEmpty()) {
            return Map.of(Brand.RELAY_KEY_HEADER, ports.tokens().relayKey(updater.id()).reveal());
        }
        Optional<Relay> relay =
                ports.relays().isEmpty(now)
                        ? Optional.empty()
                        : updater.links()
                                .collector()
                                .flatMap(agents::find)
                                .map(collector -> collector.description().attribute("site.id"))
                                .flatMap(site ->
                                        ports.relays()
                                                .with(
                                                        offer.file().orElseThrow().sha256(),
                                                        site,
                                                        offer.offeredAt(),
                                                        now));
        Map<String, String> headers = new TreeMap<>();
        relay.ifPresent(found -> {
            headers.put(Brand.RELAY_HEADER, found.url());
            if (!found.certificate().isEmpty()) {
                headers.put(Brand.RELAY_CERTIFICATE_HEADER, found.certificate());
            }
            headers.put(Brand.RELAY_KEY_HEADER, ports.tokens().relayKey(found.id()).reveal());
        });
        return Collections.unmodifiableMap(headers);
    }

    private static String endpoint(Agent updater) {
        return updater.description()
                .nonIdentifying()
                .getOrDefault(Brand.SERVER_ENDPOINT_ATTRIBUTE, "");
    }
}
