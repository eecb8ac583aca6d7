package dev.myriarch.delivery.rollout;

import dev.myriarch.platform.domain.AgentId;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** Identity of a rollout. */
public record RolloutId(UUID uuid) {
    public RolloutId {
        Objects.requireNonNull(uuid, "uuid");
    }

    /** Reads the canonical text form; anything else is empty. */
    public static Optional<RolloutId> parse(String text) {
        return AgentId.parse(text).map(id -> new RolloutId(id.uuid()));
    }

    @Override
    public String toString() {
        return uuid.toString();
    }
}
