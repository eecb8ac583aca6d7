package dev.myriarch.delivery.hostsecret;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.myriarch.delivery.hostpackage.HostPackageContent;
import dev.myriarch.delivery.hostpackage.HostPackageRollouts;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.auth.token.HostRoute;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The only place where values of host secrets leave the server. The caller's credential must be
 * limited to the fleet, because a host chooses the attributes that fleets select by. Thread-safe.
 */
public record SecretDownloads(
        HostSecrets secrets, HostPackageRollouts rollouts, AuditLog audit, InstantSource clock)
        implements HostPackageContent {
    static final String WITHHELD =
            "the rollout of this fleet's secrets failed or was stopped, so new hosts get none; correct the file that changed, or retry or resume the rollout";

    @Override
    public HostPackage hostPackage() {
        return HostPackage.SECRETS;
    }

    @Override
    public Value content(Request request) {
        Agent collector = request.host().collector();
        return forUpdater(
                request.caller(),
                Map.of(
                        "collector",
                        collector.id().toString(),
                        "hostName",
                        collector.description().hostName()),
                request.fleet(),
                request.version());
    }

    /** {@code POST <opamp.path>/host-secrets}. */
    public HostRoute installerRoute() {
        return new HostRoute(
                "POST",
                "/host-secrets",
                request -> HostRoute.Response.text(200, forInstaller(request.caller())));
    }

    /**
     * For an updater: {@code {version, secrets: {NAME: VALUE}}}.
     *
     * @param host what the audit entry says about it
     * @param fleet that the host is in
     */
    Value forUpdater(
            AgentAuthentication.Accepted caller,
            Map<String, String> host,
            String fleet,
            String version) {
        refusal(caller.fleet(), fleet)
                .ifPresent(refusal -> {
                    throw new MyriarchException(ErrorCode.FORBIDDEN, refusal);
                });
        PublishedSecrets published = current();
        if (!published.version(fleet).equals(version)) {
            throw new MyriarchException(
                    ErrorCode.CONFLICT,
                    "version %s is not the current one of fleet %s, and the server keeps no earlier values; to go back, put the earlier value into the file"
                            .formatted(version, fleet));
        }
        Map<String, String> texts = new TreeMap<>();
        download(caller, host, published, fleet)
                .forEach((name, value) -> texts.put(name, value.reveal()));
        return new Value.Mapping(
                Map.of("version", Value.of(version), "secrets", Value.ofTexts(texts)));
    }

    /**
     * For the installer, before the host has an agent: the version on the first line, then a line
     * {@code NAME BASE64} for each secret of the credential's fleet.
     */
    String forInstaller(AgentAuthentication.Accepted caller) {
        String fleet =
                caller.fleet()
                        .orElseThrow(() ->
                                new MyriarchException(
                                        ErrorCode.FORBIDDEN,
                                        "the enrollment token is not limited to a fleet"));
        PublishedSecrets published = current();
        String version = published.version(fleet);
        // A host without secrets fails visibly, but one with a wrong key loses data.
        if (!published.of(fleet).isEmpty() && rollouts.isInDoubt(fleet, version)) {
            throw new MyriarchException(ErrorCode.CONFLICT, WITHHELD);
        }
        if (rollouts.awaitsNewerVersionApproval(fleet, version)) {
            throw new MyriarchException(
                    ErrorCode.CONFLICT,
                    "the server's secrets may be retired ones, as after a restore, so new hosts get none until their rollout is approved; see \"myrctl get host-secrets\"");
        }
        StringBuilder lines = new StringBuilder(version).append('\n');
        download(caller, Map.of(), published, fleet)
                .forEach((name, value) ->
                        lines.append(name)
                                .append(' ')
                                .append(
                                        Base64.getEncoder()
                                                .encodeToString(value.reveal().getBytes(UTF_8)))
                                .append('\n'));
        return lines.toString();
    }

    /** From the database, because an offer can arrive before this replica's next refresh. */
    private PublishedSecrets current() {
        return secrets.records().published().orElse(PublishedSecrets.NONE);
    }

    /** Returns the values only after their audit entry is stored. */
    private SortedMap<String, Secret> download(
            AgentAuthentication.Accepted caller,
            Map<String, String> host,
            PublishedSecrets published,
            String fleet) {
        SortedMap<String, Secret> values = values(published, fleet);
        if (values.isEmpty()) {
            return values;
        }
        Map<String, String> details = new TreeMap<>(host);
        details.put("fleet", fleet);
        details.put("version", published.version(fleet));
        details.put("names", String.join(", ", values.keySet()));
        details.put("with", caller.host().isPresent() ? "host credential" : "enrollment token");
        caller.enrollmentToken().ifPresent(id -> details.put("enrollmentToken", id.toString()));
        audit.record(
                AuditAction.DOWNLOAD_HOST_SECRETS.event(
                        clock.instant(),
                        caller.credential(),
                        caller.token().map(UUID::toString).orElse(""),
                        true,
                        Value.ofTexts(details)));
        return values;
    }

    /** A writer of the database cannot widen a grant: this replica's settings must have it too. */
    private SortedMap<String, Secret> values(PublishedSecrets published, String fleet) {
        SortedMap<String, Secret> values = new TreeMap<>();
        published
                .of(fleet)
                .forEach((name, digest) ->
                        values.put(
                                name,
                                secrets.value(name, digest)
                                        .filter(_ -> secrets.grants(fleet, name))
                                        .orElseThrow(() ->
                                                new MyriarchException(
                                                        ErrorCode.UNAVAILABLE,
                                                        missingValue(name)))));
        return values;
    }

    static String missingValue(String name) {
        return "the server does not have the published value of the host secret %s; see \"myrctl get host-secrets\""
                .formatted(name);
    }

    static Optional<String> refusal(Optional<String> limit, String fleet) {
        if (limit.equals(Optional.of(fleet))) {
            return Optional.empty();
        }
        return Optional.of(
                "its credential is %1$s, so it does not get the secrets of fleet %2$s; run \"myrctl agent credential HOST --fleet %2$s\", or for all hosts of its enrollment token \"myrctl token update TOKEN --fleet %2$s\""
                        .formatted(
                                limit.map("limited to fleet %s"::formatted)
                                        .orElse("not limited to a fleet"),
                                fleet));
    }
}
