package dev.myriarch.fleet.agent;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where a collector's failure has to be fixed, and the next step. It follows from the {@link
 * ShortCause} alone, so agents with the same cause share it.
 */
public record FailureAdvice(Origin origin, String text) {
    /** Where the fault is. */
    public enum Origin implements LowerCaseEnum {
        HOST,
        GIT,
        UNKNOWN
    }

    private record Rule(Pattern cause, Origin origin, String text) {
        Rule(String cause, Origin origin, String text) {
            this(Pattern.compile(cause, Pattern.CASE_INSENSITIVE), origin, text);
        }
    }

    private static final String LOG =
            "Read agent.log in the supervisor's storage directory (Linux installer:"
                    + " /var/lib/otelcol/supervisor; on Kubernetes, the pod's log).";

    private static final String CANNOT_TELL =
            "The error does not show whether the host or Git is at fault. ";

    /** How collectors report a required setting without a value. */
    static final String EMPTY_SETTING =
            "requires a non-empty|must (?:be specified|not be empty|be set|be non-empty)|cannot be empty|is required";

    /** The cause for a runtime error of Go whose stack trace alone shows the damaged file. */
    static final String STORAGE_PANIC = "panic: runtime error while opening a file of file_storage";

    /** Follows the supervisor's message if it sent only the end of a stack trace. */
    static final String CUT_TRACE = " (the start of the stack trace is missing)";

    /** Constant, so that no text from a collector's log becomes part of a command. */
    private static final String REPAIR_STORAGE =
            "On a Linux host with the updater, `systemctl restart otelcol-supervisor` checks the files and sets a damaged one aside. If the collector still exits, and on other hosts: stop the supervisor, and run `myriarch-updater check-storage DIRECTORY`. If that finds nothing, it prints a command for each file; run only the one for the failing component. Without the updater, that is `mv -n 'FILE' 'FILE'.$(date +%Y%m%dT%H%M%S).damaged`. Then start the supervisor; the other queues are sent as usual. In generated blueprints, DIRECTORY is /var/lib/otelcol/collector-state, /data/collector-state in a pod, and C:\\ProgramData\\Myriarch\\data\\supervisor\\collector-state on Windows.";

    /** The first match counts. Each operating system error is followed by its Windows wording. */
    private static final List<Rule> RULES =
            List.of(
                    new Rule(
                            ConfigFailure.VALIDATION_KILLED,
                            Origin.HOST,
                            "Fault on the host: the validation was killed, by the supervisor after 10 seconds or for a lack of memory. The server offers the configuration three more times within about 7 minutes. Give the host or pod more CPU and memory."),
                    new Rule(
                            "^unknown \\w+ type ",
                            Origin.GIT,
                            "Fault in Git: this collector distribution has no such component. Correct the name, or install a distribution that has it."),
                    new Rule(
                            "insecure HTTP endpoint cannot use TLS client configuration",
                            Origin.HOST,
                            "Fault on the host: a standard OpenTelemetry variable conflicts with self-telemetry: OTEL_EXPORTER_OTLP_ENDPOINT without https://, OTEL_EXPORTER_OTLP_INSECURE, or, with an http:// server, OTEL_EXPORTER_OTLP_CERTIFICATE or _CLIENT_CERTIFICATE. Their METRICS_ and LOGS_ variants do the same. Run the installer again, or remove or rename the variable for the supervisor's service and restart the service."),
                    new Rule(
                            "no space left on device|disk quota exceeded|not enough space on the disk",
                            Origin.HOST,
                            "Fault on the host: the disk is full. Free space and restart the supervisor. The restart also empties agent.log, which only current Linux installations limit."),
                    new Rule(
                            "already in use|only one usage of each socket address",
                            Origin.HOST,
                            "Fault on the host: another process uses the port. Stop that process, or choose another port in Git."),
                    // A panic of bbolt, the library of file_storage, does not name the file.
                    new Rule(
                            "^failed to start \"[^\"]+\" \\w+: (?:storage client: )?(?:invalid database|checksum error|file size too small|incompatible value|start stanza: read known files from database: )|^panic: (?:assertion failed: (?:page |read: zero-length)|invalid page type|freepages: |invalid freelist page)|^"
                                    + STORAGE_PANIC,
                            Origin.HOST,
                            "Fault on the host: a queue or position file of file_storage is damaged, usually by a power loss. "
                                    + REPAIR_STORAGE),
                    new Rule(
                            "^Agent .*" + Pattern.quote(CUT_TRACE) + "$",
                            Origin.UNKNOWN,
                            "The collector crashed, and the supervisor sent only the end of the stack trace. "
                                    + LOG
                                    + " Only if the first goroutine there is in go.etcd.io/bbolt, a file of file_storage is damaged: "
                                    + REPAIR_STORAGE),
                    // All that file_storage says when it cannot lock a file.
                    new Rule(
                            "^failed to start \"[^\"]+\" (?:exporter|receiver): (?:storage client: )?timeout(?:;|$)",
                            Origin.HOST,
                            "Fault on the host: another process has locked the files of file_storage, usually a second collector with the same state directory, or one left by a killed supervisor. Stop that process, or give each collector its own directory; generated blueprints read it from MYRIARCH_STATE_DIRECTORY."),
                    new Rule(
                            "cannot assign requested address|address is not valid in its context",
                            Origin.HOST,
                            "Fault on the host: it does not have the address to listen on. Bring up the interface, or change the endpoint in Git."),
                    new Rule(
                            "permission denied|operation not permitted|read-only file system|access is denied|forbidden by its access permissions",
                            Origin.HOST,
                            "Fault on the host: the collector's user lacks a permission. Grant it, or choose another path or port in Git."),
                    new Rule(
                            "no such file or directory|cannot find the (?:file|path) specified",
                            Origin.HOST,
                            "Fault on the host: a file or directory is missing. Create it, or correct the path in Git."),
                    new Rule(
                            "unset environment variable",
                            Origin.HOST,
                            "Fault on the host: an environment variable is not set. Set it for the supervisor's service and restart the service."),
                    new Rule(
                            EMPTY_SETTING,
                            Origin.UNKNOWN,
                            CANNOT_TELL
                                    + "A required setting is empty: if Git takes it from ${env:…}, the host lacks that variable; otherwise set it in Git."),
                    new Rule(
                            "exit code[ =]-1\\b|out of memory|cannot allocate memory",
                            Origin.UNKNOWN,
                            CANNOT_TELL
                                    + "The collector was killed or ran out of memory. Check the kernel log for the OOM killer, and the memory limit."),
                    new Rule(
                            "^Agent (?:process )?exited unexpectedly",
                            Origin.UNKNOWN,
                            "The supervisor did not send the collector's error, so the fault can be on the host or in Git. "
                                    + LOG
                                    + " With agent.collector_crash_log_snippet_kib the supervisor sends it."),
                    new Rule(
                            "^Config apply timeout exceeded",
                            Origin.UNKNOWN,
                            CANNOT_TELL
                                    + "The collector did not become healthy in time. Check its health and the host's free disk space. "
                                    + LOG),
                    new Rule(
                            "^(?:receivers|processors|exporters|connectors|extensions|service)::|unable to parse OTTL|not valid YAML|telemetry type is not supported|used as (?:exporter|receiver) in|cycle detected",
                            Origin.GIT,
                            "Fault in Git: the collector rejects the configuration."));

    /** For the cause of a failed configuration, which may be empty. */
    public static FailureAdvice of(String cause) {
        FailureAdvice advice =
                match(cause).orElse(new FailureAdvice(Origin.UNKNOWN, CANNOT_TELL + LOG));
        String next =
                switch (advice.origin) {
                    case GIT -> "Commit a fix; the next revision is sent automatically.";
                    case HOST, UNKNOWN ->
                            "After a fix on the host, resync the agent to offer the configuration again.";
                };
        return new FailureAdvice(advice.origin, advice.text + " " + next);
    }

    /**
     * For the cause of an agent in this state. Empty for a state that is no failure of the
     * collector, and for an unhealthy collector whose cause is not known here.
     */
    public static Optional<FailureAdvice> of(AgentState state, String cause) {
        if (state == AgentState.CONFIG_FAILED) {
            return Optional.of(of(cause));
        }
        // The error of a running component names it first, and can be the response of a backend.
        boolean isOfComponent = cause.startsWith("exporter:") || cause.startsWith("receiver:");
        return state == AgentState.UNHEALTHY && !isOfComponent ? match(cause) : Optional.empty();
    }

    private static Optional<FailureAdvice> match(String cause) {
        return RULES.stream()
                .filter(rule -> rule.cause().matcher(cause).find())
                .findFirst()
                .map(rule -> new FailureAdvice(rule.origin(), rule.text()));
    }
}
