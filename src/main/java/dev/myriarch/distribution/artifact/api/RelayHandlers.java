package dev.myriarch.distribution.artifact.api;

import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.ArtifactStore;
import dev.myriarch.distribution.artifact.Relay;
import dev.myriarch.distribution.artifact.RelayStore;
import dev.myriarch.distribution.artifact.Relays;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import dev.myriarch.platform.gen.RelayDto;
import dev.myriarch.platform.gen.RelayListDto;
import dev.myriarch.platform.gen.RelayedArchiveDto;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Shows which relays there are, and what they spare. Thread-safe. */
public final class RelayHandlers {
    private final RelayStore relays;
    private final ArtifactStore artifacts;
    private final Relays.Rule rule;

    /**
     * @param rule whose relays are used
     */
    public RelayHandlers(RelayStore relays, ArtifactStore artifacts, Relays.Rule rule) {
        this.relays = relays;
        this.artifacts = artifacts;
        this.rule = rule;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(Operation.LIST_RELAYS, this::list);
    }

    private ApiResponse list(ApiRequest request) {
        Optional<String> fleet = request.required(Query.class).text("fleet");
        Optional<Set<String>> sites = fleet.map(relays::sites);
        List<Relay> found =
                relays.all().stream()
                        .filter(relay -> sites.isEmpty() || sites.get().contains(relay.site()))
                        .toList();
        Map<String, Artifact.Key> known = new HashMap<>();
        if (!found.isEmpty()) {
            for (Artifact artifact : artifacts.list()) {
                if (artifact.state() instanceof Artifact.State.Ready ready) {
                    known.put(ready.sha256(), artifact.key());
                }
            }
        }
        return ApiResponse.json(
                new RelayListDto(found.stream().map(relay -> body(relay, known)).toList())
                        .toValue());
    }

    private RelayDto body(Relay relay, Map<String, Artifact.Key> known) {
        Relay.Archives archives = relay.archives();
        return RelayDto.withAgentId(relay.id().uuid())
                .hostName(relay.hostName())
                .site(relay.site())
                .url(relay.url())
                .online(relay.online())
                .used(rule.uses(relay))
                .heldBytes(archives.heldBytes())
                .loadedBytes(archives.loadedBytes())
                .servedBytes(archives.servedBytes())
                .savedBytes(archives.savedBytes())
                .archives(
                        archives.held().entrySet().stream()
                                .sorted(Map.Entry.comparingByKey())
                                .map(held -> archive(held.getKey(), held.getValue(), known))
                                .toList());
    }

    private static RelayedArchiveDto archive(
            String sha256, long bytes, Map<String, Artifact.Key> known) {
        Optional<Artifact.Key> key = Optional.ofNullable(known.get(sha256));
        return new RelayedArchiveDto(
                sha256,
                bytes,
                key.map(Artifact.Key::distribution),
                key.map(each -> each.version().toString()),
                key.map(each -> each.os() + "/" + each.arch()));
    }
}
