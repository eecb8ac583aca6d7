package dev.myriarch.delivery.rollout.analysis.contents;

import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.lib.base.names.ContentCheck;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The ways in which a share of {@link ContentCheck} shows damage. Causes come first. */
public enum ContentDamage {
    NO_SEVERITY(DeclaredEffect.Type.CHANGES_SEVERITY, Move.RISE, ContentCheck.NO_SEVERITY),
    NO_ERRORS(DeclaredEffect.Type.CHANGES_SEVERITY, Move.COLLAPSE, ContentCheck.ERROR),
    MORE_ERRORS(DeclaredEffect.Type.CHANGES_SEVERITY, Move.LARGE_RISE, ContentCheck.ERROR),
    NO_TIME(DeclaredEffect.Type.CHANGES_TIME, Move.RISE, ContentCheck.NO_TIME),
    TIME_OFF(DeclaredEffect.Type.CHANGES_TIME, Move.RISE, ContentCheck.TIME_OFF),
    TEXT_BODY(DeclaredEffect.Type.CHANGES_BODY, Move.RISE, ContentCheck.TEXT_BODY),
    NO_SERVICE(DeclaredEffect.Type.CHANGES_SERVICE, Move.RISE, ContentCheck.NO_SERVICE),
    OTHER_SERVICE(
            DeclaredEffect.Type.CHANGES_SERVICE,
            Move.REPLACEMENT,
            ContentCheck.SERVICE_BIT_0,
            ContentCheck.SERVICE_BIT_1,
            ContentCheck.SERVICE_BIT_2),
    NO_HOST(DeclaredEffect.Type.CHANGES_HOST, Move.RISE, ContentCheck.NO_HOST),
    OTHER_HOST(
            DeclaredEffect.Type.CHANGES_HOST,
            Move.REPLACEMENT,
            ContentCheck.HOST_BIT_0,
            ContentCheck.HOST_BIT_1,
            ContentCheck.HOST_BIT_2),
    LESS_MASKED(DeclaredEffect.Type.MASKS_LESS, Move.FALL, ContentCheck.MASKED);

    /** How far a share has to move. */
    public enum Move {
        RISE,
        /** Errors rise without any change, so it takes far more. */
        LARGE_RISE,
        /** By a third, so that one broken mask of two shows. */
        FALL,
        COLLAPSE,
        /** A bit of a name's hash loses one of its two values. Other shifts are only traffic. */
        REPLACEMENT;

        /** A rarer name may belong to a job that has ended. */
        private static final double COMMON_NAME = 0.1;

        public boolean isRise() {
            return this == RISE || this == LARGE_RISE;
        }

        /** A share between 0 and 1 drifts with the traffic, most of all in the middle. */
        boolean isReached(double before, double after) {
            return switch (this) {
                case RISE -> after >= before + 0.05 + before * (1 - before) / 2;
                case LARGE_RISE -> after >= before + 0.3;
                case FALL -> before > 0 && after <= before * 2 / 3;
                case COLLAPSE -> before > 0 && after <= before / 10;
                case REPLACEMENT -> before >= COMMON_NAME && after <= before / 20;
            };
        }
    }

    public final DeclaredEffect.Type declaration;
    public final Move move;

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    public final List<ContentCheck> checks;

    ContentDamage(DeclaredEffect.Type declaration, Move move, ContentCheck... checks) {
        this.declaration = declaration;
        this.move = move;
        this.checks = List.of(checks);
    }

    public Subject subject() {
        return new Subject(
                FindingCode.CONTENTS_CHANGED,
                Optional.empty(),
                Optional.of(FlowSignal.LOGS),
                name().toLowerCase(Locale.ROOT));
    }

    /** The check for a missing value. A change that fills such values in moves this share too. */
    Optional<ContentCheck> missingValue() {
        return switch (this) {
            case MORE_ERRORS -> Optional.of(ContentCheck.NO_SEVERITY);
            case OTHER_SERVICE -> Optional.of(ContentCheck.NO_SERVICE);
            case OTHER_HOST -> Optional.of(ContentCheck.NO_HOST);
            case NO_SEVERITY,
                    NO_ERRORS,
                    NO_TIME,
                    TIME_OFF,
                    TEXT_BODY,
                    NO_SERVICE,
                    NO_HOST,
                    LESS_MASKED ->
                    Optional.empty();
        };
    }

    /** For a note: what logs have that this damages. */
    String property() {
        return switch (this) {
            case NO_SEVERITY, NO_ERRORS, MORE_ERRORS -> "severity";
            case NO_TIME, TIME_OFF -> "timestamps";
            case TEXT_BODY -> "parsing";
            case NO_SERVICE, OTHER_SERVICE -> "service.name";
            case NO_HOST, OTHER_HOST -> "host.name";
            case LESS_MASKED -> "masking";
        };
    }

    /** A format whose arguments are the share before, the share after, and their difference. */
    public String text() {
        return switch (this) {
            case NO_SEVERITY -> "%3$s of logs lost their severity";
            case NO_ERRORS, MORE_ERRORS -> "%2$s of logs are errors, where %1$s were before";
            case NO_TIME -> "%3$s of logs lost their timestamp";
            case TIME_OFF -> "%3$s of logs got a timestamp that is more than 10 minutes off";
            case TEXT_BODY -> "%3$s of logs are no longer parsed: their body is text";
            case NO_SERVICE, NO_HOST -> "%3$s of logs lost their " + property();
            case OTHER_SERVICE, OTHER_HOST -> "at least %3$s of logs got another " + property();
            case LESS_MASKED -> "%2$s of logs have a masked value, where %1$s had one before";
        };
    }
}
