package dev.myriarch.fleet.gitops.model;

import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.platform.domain.IssueCode;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A problem in the GitOps repository.
 *
 * @param code text of an {@link IssueCode}; stored issues may have one of a newer release
 * @param text the message without its context
 * @param file path inside the repository, empty when it is about the whole
 * @param line from 1, 0 when unknown
 * @param column from 1, 0 when unknown
 * @param object {@code <Kind>/<name>}, empty when unknown
 * @param path path of the value inside the object, such as {@code spec.config.receivers.otlp}
 * @param isAcceptedValue see {@link Finding#isAcceptedValue}
 */
public record Issue(
        String code,
        Severity severity,
        String text,
        String file,
        int line,
        int column,
        String object,
        String path,
        Context context,
        boolean isAcceptedValue) {
    public Issue {
        Objects.requireNonNull(code, "code");
        Objects.requireNonNull(severity, "severity");
        Objects.requireNonNull(text, "text");
    }

    public Issue(
            String code,
            Severity severity,
            String text,
            String file,
            int line,
            int column,
            String object,
            String path) {
        this(code, severity, text, file, line, column, object, path, Context.NONE, false);
    }

    /**
     * The agent whose rendering has the issue.
     *
     * @param text the end of the message
     */
    public record Context(Kind kind, String text) {
        public static final Context NONE = new Context(Kind.NONE, "");

        public enum Kind {
            NONE,
            SAMPLE,
            /** An agent that no file describes. */
            DERIVED
        }

        public static Context sample(String sample, String fleet) {
            return new Context(
                    Kind.SAMPLE, " (sample agent %s in fleet %s)".formatted(sample, fleet));
        }

        public static Context derived(String subject) {
            return new Context(Kind.DERIVED, " (rendered for %s)".formatted(subject));
        }
    }

    public String message() {
        return text + context.text;
    }

    public boolean isDerived() {
        return context.kind == Context.Kind.DERIVED;
    }

    /** Without the sample agent that led to it, whose fleet is not for every reader. */
    public Issue withoutSample() {
        return with(text, Context.NONE);
    }

    public Issue with(String nextText, Context nextContext) {
        return new Issue(
                code,
                severity,
                nextText,
                file,
                line,
                column,
                object,
                path,
                nextContext,
                isAcceptedValue);
    }

    public Issue with(Severity next) {
        return new Issue(
                code, next, text, file, line, column, object, path, context, isAcceptedValue);
    }

    /** Equal for the same problem in two revisions, wherever its lines have moved. */
    public Issue withoutPosition() {
        // Without an object, only the file tells two issues apart.
        String place = object.isEmpty() ? file : "";
        return new Issue(code, severity, text, place, 0, 0, object, path);
    }

    /** What a check of a blueprint or of a rendering found. */
    public static Issue of(Finding finding) {
        Origin origin = finding.origin();
        return new Issue(
                finding.code().text(),
                Severity.of(finding.severity()),
                finding.message(),
                origin.file(),
                origin.line(),
                origin.column(),
                origin.object(),
                origin.path(),
                Context.NONE,
                finding.isAcceptedValue());
    }

    /**
     * An error without a place inside a file.
     *
     * @param file empty when it is about the whole repository
     */
    public static Issue error(IssueCode code, String file, String message) {
        return new Issue(code.text(), Severity.ERROR, message, file, 0, 0, "", "");
    }

    /** Errors keep a revision from being applied; warnings and remarks do not. */
    public enum Severity implements LowerCaseEnum {
        ERROR,
        WARNING,
        /** Nothing is wrong; somebody may want to know all the same. */
        INFO;

        static Severity of(Finding.Severity severity) {
            return switch (severity) {
                case ERROR -> ERROR;
                case WARNING -> WARNING;
                case INFO -> INFO;
            };
        }

        /** Empty when there is none of this spelling. */
        public static Optional<Severity> of(String text) {
            return Arrays.stream(values()).filter(each -> each.text().equals(text)).findFirst();
        }
    }

    public boolean is(IssueCode other) {
        return code.equals(other.text());
    }

    public boolean isError() {
        return severity == Severity.ERROR;
    }

    /** All fields under their names, for JSON. */
    public Value.Mapping toValue() {
        Map<String, Value> fields = new LinkedHashMap<>();
        fields.put("code", Value.of(code));
        fields.put("severity", Value.of(severity.text()));
        fields.put("message", Value.of(message()));
        fields.put("file", Value.of(file));
        fields.put("line", Value.of(line));
        fields.put("column", Value.of(column));
        fields.put("object", Value.of(object));
        fields.put("path", Value.of(path));
        return new Value.Mapping(fields);
    }
}
