package dev.myriarch.app.cli;

import dev.myriarch.app.observe.TextLogFormatter;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.platform.audit.AuditEntry;
import dev.myriarch.platform.audit.ChainCheck;
import dev.myriarch.platform.audit.pg.AuditChainPg;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code myriarchd audit}: commands for the audit log. They read the database and need no server.
 */
@Command(
        name = "audit",
        description = "Checks the audit log.",
        mixinStandardHelpOptions = true,
        subcommands = ServerAuditCommand.Verify.class)
public final class ServerAuditCommand {
    @Command(
            name = "verify",
            description = "Checks whether entries were changed, removed or inserted.",
            mixinStandardHelpOptions = true,
            exitCodeListHeading = "Exit codes:%n",
            exitCodeList = {
                "0:all entries are intact",
                "1:settings or connection error",
                "3:the log was changed; one line per finding"
            })
    static final class Verify implements Callable<Integer> {
        private static final int CHANGED = 3;
        private static final Pattern END = Pattern.compile("(\\d{1,18}):([0-9a-f]{64})");

        @Mixin private SettingsDatabase database = new SettingsDatabase();

        @Option(
                names = "--end",
                paramLabel = "POSITION:HASH",
                description = "The end value from an earlier check; the log must still contain it.")
        private String noted = "";

        @Spec private @Nullable CommandSpec spec;

        @Override
        public Integer call() {
            Optional<AuditEntry.Link> earlier = earlier();
            ChainCheck check = database.use(log -> new AuditChainPg(log).check(earlier));
            List<String> findings = check.findings();
            PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
            findings.forEach(finding -> out.println(TextLogFormatter.oneLine(finding)));
            check.seams().forEach(seam -> out.println(TextLogFormatter.oneLine(seam)));
            if (!findings.isEmpty()) {
                return CHANGED;
            }
            out.println(
                    check.count() == 0
                            ? "nothing was checked: the hash chain has no entries"
                            : "OK: intact entries: %d".formatted(check.count()));
            out.println("end: %d:%s".formatted(check.end().position(), check.end().hash()));
            return 0;
        }

        private Optional<AuditEntry.Link> earlier() {
            if (noted.isEmpty()) {
                return Optional.empty();
            }
            Matcher end = END.matcher(noted);
            if (!end.matches()) {
                throw new StartupException(
                        "--end must be what an earlier check printed after \"end: \"");
            }
            return Optional.of(new AuditEntry.Link(Long.parseLong(end.group(1)), end.group(2)));
        }
    }
}
