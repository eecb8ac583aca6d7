package dev.myriarch.fleet.gitops.parse;

import dev.myriarch.fleet.gitops.model.Executor;
import dev.myriarch.fleet.gitops.model.Executor.SecretReference;
import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.TextForm;
import dev.myriarch.fleet.gitops.schema.SchemaCheck;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.template.Template;
import dev.myriarch.lib.template.TemplateException;
import dev.myriarch.platform.domain.IssueCode;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads executors. Nothing is looked up: the variables and files are on another host. */
final class ExecutorDecoder {
    private static final Duration LONGEST_TIMEOUT = Duration.ofMinutes(5);

    /** They carry credentials, or the server sets them. */
    private static final Set<String> RESERVED_HEADERS =
            Set.of("authorization", "cookie", "proxy-authorization", "host", "content-length");

    /** Where each type has its fields. */
    private static final Map<String, String> BLOCKS =
            Map.of("webhook", "webhook", "awx", "awx", "gitops-pr", "gitopsPr");

    private ExecutorDecoder() {}

    /** Empty when something is missing without which there is no executor. */
    static Optional<Executor> decode(ObjectMeta meta, ObjectView spec, Issues issues) {
        String type = spec.text("type", "");
        String block = BLOCKS.getOrDefault(type, type);
        for (String other : BLOCKS.values()) {
            if (!other.equals(block) && spec.has(other)) {
                issues.error(
                        IssueCode.EXECUTOR_INVALID,
                        spec.at(other),
                        "the type is %s, so %s does not belong here".formatted(type, other));
            }
        }
        if (!spec.has(block)) {
            issues.error(
                    IssueCode.MISSING_FIELD,
                    spec.at("type"),
                    "the type is %s, so the %s block is required".formatted(type, block));
            return Optional.empty();
        }
        ObjectView view = spec.object(block);
        Optional<? extends Executor.Target> target =
                switch (type) {
                    case "webhook" -> webhook(view, issues);
                    case "awx" -> awx(view, issues);
                    default -> GitopsPrDecoder.decode(view, issues);
                };
        return target.map(each -> new Executor(meta, each));
    }

    private static Optional<Executor.Webhook> webhook(ObjectView view, Issues issues) {
        checkUrl(view, "url", IssueCode.EXECUTOR_INVALID, issues);
        checkTimeout(view, issues);
        Map<String, String> headers = headers(view, IssueCode.EXECUTOR_INVALID, issues);
        return secret(view, "secretEnv", "secretFile", IssueCode.EXECUTOR_INVALID, issues)
                .map(secret ->
                        new Executor.Webhook(
                                view.text("url", ""),
                                view.text("method", "POST"),
                                headers,
                                secret,
                                batchSize(view),
                                view.duration("timeout")));
    }

    static Map<String, String> headers(ObjectView view, IssueCode code, Issues issues) {
        Map<String, String> headers = view.textMap("headers");
        headers.keySet().stream()
                .filter(ExecutorDecoder::isReserved)
                .forEach(name ->
                        issues.error(
                                code,
                                view.at("headers"),
                                "the header %s cannot be set from Git"
                                        .formatted(SchemaCheck.shown(name))));
        return headers;
    }

    private static boolean isReserved(String header) {
        String name = header.toLowerCase(Locale.ROOT);
        return name.startsWith("x-myriarch-") || RESERVED_HEADERS.contains(name);
    }

    private static Optional<Executor.Awx> awx(ObjectView view, Issues issues) {
        checkUrl(view, "url", IssueCode.EXECUTOR_INVALID, issues);
        checkTimeout(view, issues);
        checkTemplates(view.mapping("extraVars"), "extraVars", view, issues);
        return secret(view, "tokenEnv", "tokenFile", IssueCode.EXECUTOR_INVALID, issues)
                .map(token ->
                        new Executor.Awx(
                                view.text("url", ""),
                                view.text("apiPrefix", "/api/v2/"),
                                view.text("caFile"),
                                view.integer("jobTemplateId", 0),
                                token,
                                view.text("limitAttribute", "host.name"),
                                view.mapping("extraVars"),
                                batchSize(view),
                                view.duration("timeout")));
    }

    /**
     * @param field that the value belongs to
     */
    static void checkTemplates(Value value, String field, ObjectView view, Issues issues) {
        switch (value) {
            case Value.Mapping(Map<String, Value> entries) ->
                    entries.values().forEach(each -> checkTemplates(each, field, view, issues));
            case Value.Sequence(List<Value> elements) ->
                    elements.forEach(each -> checkTemplates(each, field, view, issues));
            case Value.Text(String text) when Template.isTemplate(text) -> {
                try {
                    Template.parse(text);
                } catch (TemplateException e) {
                    issues.error(
                            IssueCode.TEMPLATE_SYNTAX,
                            view.at(field),
                            String.valueOf(e.getMessage()));
                }
            }
            default -> {
                // Nothing to fill in.
            }
        }
    }

    private static int batchSize(ObjectView view) {
        int size = (int) view.integer("batchSize", 0);
        return size == 0 ? Executor.DEFAULT_BATCH_SIZE : size;
    }

    private static void checkTimeout(ObjectView view, Issues issues) {
        if (view.duration("timeout").orElse(Duration.ZERO).compareTo(LONGEST_TIMEOUT) > 0) {
            issues.error(
                    IssueCode.EXECUTOR_INVALID,
                    view.at("timeout"),
                    "the timeout must be at most 5m");
        }
    }

    static void checkUrl(ObjectView view, String field, IssueCode code, Issues issues) {
        Optional<String> problem = urlProblem(view.text(field, ""));
        problem.ifPresent(text -> issues.error(code, view.at(field), text));
    }

    private static Optional<String> urlProblem(String url) {
        try {
            URI uri = new URI(url);
            String scheme = uri.getScheme();
            if (scheme == null || uri.getHost() == null) {
                return Optional.of("the URL must start with https:// and include a host");
            }
            String lower = scheme.toLowerCase(Locale.ROOT);
            if (!lower.equals("https") && !lower.equals("http")) {
                return Optional.of("the URL must start with https:// or http://");
            }
            return uri.getRawUserInfo() == null
                    ? Optional.empty()
                    : Optional.of("the URL contains credentials; secrets do not belong in Git");
        } catch (URISyntaxException e) {
            return Optional.of("not a valid URL");
        }
    }

    static Optional<SecretReference> secret(
            ObjectView view,
            String variableField,
            String fileField,
            IssueCode code,
            Issues issues) {
        Optional<String> variable = view.text(variableField);
        Optional<String> file = view.text(fileField);
        if (variable.isPresent() == file.isPresent()) {
            issues.error(
                    code,
                    view.at(variable.isPresent() ? fileField : variableField),
                    "exactly one of %s and %s is required".formatted(variableField, fileField));
            return Optional.empty();
        }
        if (variable.isPresent() && !TextForm.VARIABLE.matches(variable.get())) {
            issues.error(
                    code,
                    view.at(variableField),
                    "this must be the name of an environment variable on the server, not the secret");
            return Optional.empty();
        }
        return variable.<SecretReference>map(SecretReference.Environment::new)
                .or(() -> file.map(SecretReference.File::new));
    }
}
