package dev.myriarch.sim.agent;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.proto.AgentRemoteConfig;
import java.util.stream.Collectors;

/**
 * A configuration as a server offered it. Hosts with the same one share the object.
 *
 * @param body all of its files, one YAML document each
 */
public record RemoteConfig(ByteString hash, String body) {
    static RemoteConfig of(AgentRemoteConfig offer) {
        return new RemoteConfig(
                offer.getConfigHash(),
                offer.getConfig().getConfigMapMap().entrySet().stream()
                        .sorted(java.util.Map.Entry.comparingByKey())
                        .map(file -> file.getValue().getBody().toStringUtf8())
                        .collect(Collectors.joining("\n---\n")));
    }
}
