package dev.myriarch.delivery.rollout.expectation;

import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.DeclaredEffect.Bounds;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one agent's change is expected to do.
 *
 * @param required the agent must show these effects
 * @param possible it may show them: it is not known whether they belong to this change
 * @param undone it may show their opposite
 * @param reverted factors that one of several revisions in the change has ended
 * @param isLenient undeclared effects get only the policy's wide limits, because the agent gets
 *     what the fleet has run before, in an undo or a catch-up
 */
public record Expectations(
        List<Declaration> required,
        List<Declaration> possible,
        List<Declaration> undone,
        List<Declaration> reverted,
        boolean isLenient) {
    public static final Expectations NONE = of(List.of());

    private static final String MATCHING = "the matching declaration ";

    public Expectations {
        required = List.copyOf(required);
        possible = List.copyOf(possible);
        undone = List.copyOf(undone);
        reverted = List.copyOf(reverted);
    }

    public Expectations(
            List<Declaration> required,
            List<Declaration> possible,
            List<Declaration> undone,
            boolean isLenient) {
        this(required, possible, undone, List.of(), isLenient);
    }

    /** Every factor from {@code low} to {@code high} is right. It includes no tolerance. */
    public record Range(double low, double high) {
        private static final Range ONE = new Range(1, 1);
        private static final Range UNLIMITED = new Range(0, Double.POSITIVE_INFINITY);

        private static Range of(Bounds declared, Range limits) {
            return declared.direction().isEmpty()
                    ? new Range(declared.low(), declared.high())
                    : new Range(
                            Math.max(declared.low(), limits.low),
                            Math.min(declared.high(), limits.high));
        }

        private Range times(Range other) {
            return new Range(low * other.low, high * other.high);
        }

        private Range inverse() {
            return new Range(1 / high, 1 / low);
        }

        private Range orNoEffect() {
            return new Range(Math.min(1, low), Math.max(1, high));
        }
    }

    /** Requires effects that no file has. */
    public static Expectations of(List<DeclaredEffect> effects) {
        return new Expectations(
                effects.stream().map(each -> new Declaration("", each, "", 0)).toList(),
                List.of(),
                List.of(),
                false);
    }

    public Expectations lenient() {
        return new Expectations(required, possible, undone, reverted, true);
    }

    /** The declared factor without a policy's limits: a direction reaches to zero or infinity. */
    public Optional<Range> factor(ComponentSignal key) {
        return factor(key, Range.UNLIMITED);
    }

    /**
     * The factors of several changes multiply, and a reverted one divides a required one. Empty if
     * none is declared.
     *
     * @param limits of the policy, where a direction ends
     */
    public Optional<Range> factor(ComponentSignal key, Range limits) {
        // Most changes declare nothing, and every judgement asks for each component of each path.
        if (required.isEmpty() && possible.isEmpty() && undone.isEmpty()) {
            return Optional.empty();
        }
        Stream<Range> certain = factors(required, key, limits);
        Stream<Range> uncertain =
                Stream.concat(
                        factors(possible, key, limits),
                        factors(undone, key, limits).map(Range::inverse));
        // Apply reverted factors only beside a declared one. Alone, they would excuse the effect of
        // an undeclared filter.
        if (declares(key, DeclaredEffect.Type.FACTOR)) {
            certain = Stream.concat(certain, factors(reverted, key, limits).map(Range::inverse));
        }
        return Stream.concat(certain, uncertain.map(Range::orNoEffect)).reduce(Range::times);
    }

    /**
     * The declared factors. A repeated direction counts once, or it would multiply the policy's
     * limit.
     */
    private static Stream<Range> factors(List<Declaration> all, ComponentSignal key, Range limits) {
        List<Bounds> declared =
                effects(all)
                        .filter(each ->
                                each.type() == DeclaredEffect.Type.FACTOR && each.isAbout(key))
                        .map(DeclaredEffect::bounds)
                        .toList();
        return Stream.concat(
                        declared.stream().filter(each -> each.direction().isEmpty()),
                        declared.stream().filter(each -> each.direction().isPresent()).distinct())
                .map(each -> Range.of(each, limits));
    }

    /** Whether the agent must stay within a range or a direction. */
    public boolean declaresRange(ComponentSignal key) {
        return effects(required).anyMatch(each -> each.isAbout(key) && !each.bounds().isExact());
    }

    public boolean declaresRangeOfFalls() {
        return effects(required)
                .map(DeclaredEffect::bounds)
                .anyMatch(each -> !each.isExact() && each.low() < 1);
    }

    public boolean mayBeIdle(ComponentSignal receiver) {
        return Stream.concat(effects(required), effects(possible))
                .anyMatch(each -> each.mayBeIdle() && each.isAbout(receiver));
    }

    /** Whether the effect must happen. */
    public boolean declares(ComponentSignal key, DeclaredEffect.Type type) {
        return effects(required).anyMatch(each -> each.type() == type && each.isAbout(key));
    }

    /** Whether an effect other than a factor may happen without a finding. */
    public boolean allows(
            ComponentRef component, Optional<FlowSignal> signal, DeclaredEffect.Type type) {

        // A source that vanishes is a finding under the wide limits too.
        return (isLenient && type != DeclaredEffect.Type.REMOVED)
                || effects(undone).anyMatch(each -> each.isAbout(component, signal))
                || isDeclared(component, signal, type);
    }

    /** As {@link #allows}, without what an undo or a catch-up excuses. */
    boolean isDeclared(
            ComponentRef component, Optional<FlowSignal> signal, DeclaredEffect.Type type) {
        return Stream.concat(effects(required), effects(possible))
                .anyMatch(each -> covers(each, component, signal, type));
    }

    /** Whether a declaration allows an effect other than a factor. */
    public static boolean covers(
            DeclaredEffect declared,
            ComponentRef component,
            Optional<FlowSignal> signal,
            DeclaredEffect.Type type) {
        boolean followsFromRemoval =
                type == DeclaredEffect.Type.LEAVES_PATH
                        || type == DeclaredEffect.Type.CLOSED_ADDRESS;
        return declared.isAbout(component, signal)
                && (declared.type() == type
                        || (followsFromRemoval && declared.type() == DeclaredEffect.Type.REMOVED));
    }

    /**
     * The clause of a finding that names the declaration matching the measurement. It gives no
     * advice, because the next step is shown beside the finding.
     */
    public String matchingDeclaration(DeclaredEffect measured) {
        return MATCHING
                + correction(measured)
                        .map(each ->
                                "at %s would be %s"
                                        .formatted(each.location(), each.effect().yaml()))
                        .orElseGet(() -> "is " + withoutReverted(measured).yaml());
    }

    /**
     * As {@link #matchingDeclaration}, for an effect that depends on the data. The range has room
     * for other hosts, and includes the entry that it replaces, which earlier hosts have met.
     */
    public String matchingRange(ComponentSignal key, double measured, Range limits) {
        List<Declaration> own =
                required.stream()
                        .filter(each ->
                                each.effect().isAbout(key) && isReplacedByFactor(each.effect()))
                        .sorted(
                                Comparator.comparing((Declaration each) ->
                                                each.effect().type() == DeclaredEffect.Type.FACTOR)
                                        .thenComparing(each -> !each.effect().bounds().isExact()))
                        .toList();
        Range others =
                Stream.concat(
                                factors(own.subList(0, Math.max(0, own.size() - 1)), key, limits),
                                factors(reverted, key, limits).map(Range::inverse))
                        .reduce(Range.ONE, Range::times);
        Bounds wanted = Bounds.around(measured / Math.clamp(measured, others.low, others.high));
        Optional<FlowSignal> signal = Optional.of(key.signal());
        String verb = "is ";
        if (!own.isEmpty()) {
            Declaration replaced = own.getLast();
            Bounds old = replaced.effect().bounds();
            Range kept = Range.of(old.isExact() ? Bounds.around(old.low()) : old, limits);
            wanted =
                    Bounds.between(
                            Math.min(wanted.low(), kept.low), Math.max(wanted.high(), kept.high));
            signal = hasOtherSignal(replaced) ? Optional.empty() : signal;
            verb = replaced.file().isEmpty() ? verb : "at " + replaced.location() + " would be ";
        }
        return MATCHING + verb + DeclaredEffect.of(key.component(), signal, wanted).yaml();
    }

    /** Whether the entry is required for several signals, as one that names no signal can be. */
    private boolean hasOtherSignal(Declaration entry) {
        return Stream.of(FlowSignal.values())
                        .map(entry::withSignal)
                        .filter(required::contains)
                        .count()
                > 1;
    }

    /** Tells the author how to declare the effect, in the plan of a branch. */
    String advice(DeclaredEffect derived) {
        return "if that is intended, "
                + correction(derived)
                        .map(each ->
                                "change %s to %s".formatted(each.location(), each.effect().yaml()))
                        .orElseGet(() ->
                                "commit a Change that expects " + withoutReverted(derived).yaml());
    }

    /**
     * Converts a measured factor to the one to declare, by taking out the effect of reverting
     * earlier changes.
     */
    private DeclaredEffect withoutReverted(DeclaredEffect measured) {
        double ended =
                effects(reverted)
                        .filter(each -> each.isAbout(measured.component(), measured.signal()))
                        .mapToDouble(DeclaredEffect::factor)
                        .reduce(1, (one, other) -> one * other);
        return measured.type() != DeclaredEffect.Type.FACTOR || ended == 1
                ? measured
                : DeclaredEffect.ofFactor(
                        measured.component(), measured.signal(), measured.factor() * ended);
    }

    private record Correction(String location, DeclaredEffect effect) {}

    /** The declaration to replace, because a second factor would multiply with the first. */
    private Optional<Correction> correction(DeclaredEffect measured) {
        List<Declaration> declared =
                required.stream()
                        .filter(each ->
                                measured.type() == DeclaredEffect.Type.FACTOR
                                        && !each.file().isEmpty())
                        .filter(each -> isReplacedByFactor(each.effect()))
                        .filter(each ->
                                each.effect().isAbout(measured.component(), measured.signal()))
                        .sorted(
                                Comparator.comparing(
                                        each -> each.effect().type() == DeclaredEffect.Type.FACTOR))
                        .toList();
        if (declared.isEmpty()) {
            return Optional.empty();
        }
        double others =
                effects(declared.subList(0, declared.size() - 1))
                        .mapToDouble(DeclaredEffect::factor)
                        .reduce(1, (one, other) -> one * other);
        return Optional.of(
                new Correction(
                        declared.getLast().location(),
                        DeclaredEffect.ofFactor(
                                measured.component(),
                                measured.signal(),
                                withoutReverted(measured).factor() / others)));
    }

    /** The text of a finding without the {@link #matchingDeclaration} at its end. */
    public static String withoutDeclaration(String text) {
        int start = text.lastIndexOf("; " + MATCHING);
        return start < 0 ? text : text.substring(0, start);
    }

    /** Only a processor can have a factor while it is declared as new. */
    private static boolean isReplacedByFactor(DeclaredEffect effect) {
        return effect.type() == DeclaredEffect.Type.FACTOR
                || (effect.type() == DeclaredEffect.Type.NEW
                        && effect.component().kind() != FlowComponentKind.PROCESSOR);
    }

    private static Stream<DeclaredEffect> effects(List<Declaration> all) {
        return all.stream().map(Declaration::effect);
    }
}
