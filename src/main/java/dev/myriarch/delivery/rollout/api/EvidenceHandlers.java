package dev.myriarch.delivery.rollout.api;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.RolloutStore.NumberedEvent;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.evidence.Envelope;
import dev.myriarch.platform.evidence.SigningKey;
import dev.myriarch.platform.gen.EvidenceArtifactDto;
import dev.myriarch.platform.gen.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Signs what a rollout did, for people who trust neither the server nor us. Thread-safe. */
public final class EvidenceHandlers {
    private static final int PIECE = 500;
    private static final int GIT_DIGITS = 40;
    private static final int SHA_256_DIGITS = 64;

    private final RolloutStore rollouts;
    private final Facts facts;
    private final EvidenceMemoryLimiter memoryLimiter =
            new EvidenceMemoryLimiter(Runtime.getRuntime().maxMemory());
    private final Supplier<SigningKey> key;

    /**
     * What other capabilities know of a rollout.
     *
     * @param names of people by reference, without those who are gone
     * @param layers by fleet and hash, what a configuration was made of
     * @param artifacts the files of a rollout of versions
     * @param redaction removes the known secrets from the statement
     * @param sources what a revision with hotfixes is composed of; empty for any other
     */
    public record Facts(
            Function<Set<String>, Map<String, String>> names,
            BiFunction<String, String, List<String>> layers,
            Function<Rollout, List<EvidenceArtifactDto>> artifacts,
            UnaryOperator<Value> redaction,
            Function<String, List<String>> sources) {}

    public EvidenceHandlers(RolloutStore rollouts, Facts facts, Supplier<SigningKey> key) {
        this.rollouts = rollouts;
        this.facts = facts;
        this.key = key;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(Operation.GET_ROLLOUT_EVIDENCE, this::evidence);
    }

    private ApiResponse evidence(ApiRequest request) {
        Rollout rollout = RolloutHandlers.seen(rollouts, request);
        return memoryLimiter.use(rollout.counts().total(), () -> evidence(rollout));
    }

    private ApiResponse evidence(Rollout rollout) {
        boolean isConfig = rollout.change().kind() == RolloutKind.CONFIG;
        String fleet = rollout.change().fleet();
        List<RolloutEvent> decisions = decisions(rollout.id());
        Set<String> people = new TreeSet<>(RolloutBodies.references(rollout));
        decisions.forEach(event -> people.add(event.actor()));
        List<RolloutTarget> targets = rollouts.outcomes(rollout.id());
        List<EvidenceArtifactDto> artifacts =
                isConfig ? List.of() : facts.artifacts().apply(rollout);
        List<String> sources = RolloutBodies.commit(rollout).map(facts.sources()).orElse(List.of());
        Value.Mapping predicate =
                new EvidenceBodies(
                                rollout,
                                targets,
                                decisions,
                                artifacts,
                                facts.names().apply(people),
                                hash -> isConfig ? facts.layers().apply(fleet, hash) : List.of())
                        .evidence(sources)
                        .toValue();
        return ApiResponse.json(
                        Envelope.sign(
                                subjects(rollout, sources, targets, artifacts),
                                Envelope.ROLLOUT,
                                (Value.Mapping) facts.redaction().apply(predicate),
                                key.get()))
                .withHeader(
                        "Content-Disposition",
                        "attachment; filename=\"rollout-%s.json\"".formatted(rollout.id()));
    }

    /** What people did; the rest follows from the hosts. */
    private List<RolloutEvent> decisions(RolloutId id) {
        List<RolloutEvent> all = new ArrayList<>();
        List<NumberedEvent> piece = rollouts.events(id, Long.MAX_VALUE, PIECE);
        while (!piece.isEmpty()) {
            piece.stream()
                    .map(NumberedEvent::event)
                    .filter(event -> event.actor().contains(":"))
                    .forEach(all::add);
            piece =
                    piece.size() < PIECE
                            ? List.of()
                            : rollouts.events(id, piece.getLast().number(), PIECE);
        }
        return all.reversed();
    }

    /** What the statement is about, so that tools find it by a digest that they have. */
    private static List<Value> subjects(
            Rollout rollout,
            List<String> sources,
            List<RolloutTarget> targets,
            List<EvidenceArtifactDto> artifacts) {
        List<Value> subjects = new ArrayList<>();
        Stream.concat(RolloutBodies.commit(rollout).stream(), sources.stream())
                .filter(commit -> commit.matches("[0-9a-f]+"))
                .filter(commit ->
                        commit.length() == GIT_DIGITS || commit.length() == SHA_256_DIGITS)
                .forEach(commit ->
                        subjects.add(
                                subject(
                                        "revision",
                                        commit.length() == GIT_DIGITS ? "gitCommit" : "sha256",
                                        commit)));
        if (rollout.change().kind() == RolloutKind.CONFIG) {
            targets.stream()
                    .map(target -> target.refs().to())
                    .collect(Collectors.toCollection(TreeSet::new))
                    .forEach(hash -> subjects.add(subject("configuration", "sha256", hash)));
        }
        artifacts.forEach(file ->
                subjects.add(
                        subject(
                                "%s %s %s/%s"
                                        .formatted(
                                                file.distribution(),
                                                file.version(),
                                                file.os(),
                                                file.arch()),
                                "sha256",
                                file.sha256())));
        return subjects;
    }

    private static Value subject(String name, String algorithm, String digest) {
        Map<String, Value> subject = new LinkedHashMap<>();
        subject.put("name", Value.of(name));
        subject.put("digest", Value.ofTexts(Map.of(algorithm, digest)));
        return new Value.Mapping(subject);
    }
}
