package dev.myriarch.myrctl.verify;

import dev.myriarch.lib.base.TextDecoder;
import dev.myriarch.lib.base.TextException;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.InputFiles;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.platform.audit.AuditEntry;
import dev.myriarch.platform.audit.ExportCheck;
import dev.myriarch.platform.audit.ExportSignature;
import dev.myriarch.platform.audit.ExportSignatureCheck;
import dev.myriarch.platform.evidence.VerificationKey;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code myrctl audit verify}: verifies the hash chain and the signature of an exported audit log,
 * without a server or database.
 */
@Command(
        name = "audit",
        description = {
            "Checks an exported audit log for changed, removed or inserted lines.",
            "Takes an unfiltered NDJSON export from the audit log page. Works offline.",
            "With --key, the export must be signed, which also protects its ends and names.",
            "Actions: verify.",
            "Exit codes: 0 all entries are intact, 1 the file was changed (one line per"
                    + " finding), 2 usage or other error."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class AuditVerifyCommand implements Callable<Integer> {
    private static final Pattern LINK = Pattern.compile("(\\d{1,18}):([0-9a-f]{64})");

    private final CliContext cli;

    @Parameters(index = "0", paramLabel = "ACTION", description = "verify.")
    private String action = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "The export; - for standard input.")
    private Path file = Path.of("");

    @Option(
            names = "--after",
            paramLabel = "POSITION:HASH",
            description =
                    "The previous export's end value, if older entries were removed; lets"
                            + " the oldest entry be checked too.")
    private @Nullable String after;

    @Option(
            names = "--end",
            paramLabel = "POSITION:HASH",
            description = "An end value noted earlier; the file must contain it.")
    private @Nullable String noted;

    @Option(names = "--key", paramLabel = "PEM", description = KeyFile.DESCRIPTION)
    private @Nullable Path keys;

    @Option(
            names = "--allow-filtered",
            description = "Accepts a signed export that has filters, and prints them. Needs --key.")
    private boolean allowFiltered;

    public AuditVerifyCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        if (!action.equals("verify")) {
            throw CommandException.trouble(
                    "there is no action \"%s\"; use verify".formatted(action));
        }
        if (allowFiltered && keys == null) {
            throw CommandException.trouble(
                    "--allow-filtered needs --key: only a signature shows which filters applied");
        }
        Optional<List<VerificationKey>> trusted =
                Optional.ofNullable(keys).map(path -> KeyFile.read(cli, path));
        ExportCheck chain = new ExportCheck(link("--after", after), link("--end", noted));
        if (trusted.isPresent()) {
            chain.allowGaps();
        }
        ExportSignatureCheck signature = new ExportSignatureCheck();
        read(chain, signature);
        return trusted.isPresent()
                ? reportSigned(chain, signature.finish(trusted.get()))
                : reportChain(chain, signature.hasSignature());
    }

    private int reportSigned(ExportCheck chain, ExportSignatureCheck.Result result) {
        String filters =
                new TreeMap<>(result.signature().map(ExportSignature::filters).orElse(Map.of()))
                        .entrySet().stream()
                                .map(filter -> filter.getKey() + "=" + filter.getValue())
                                .collect(Collectors.joining(", "));
        List<String> findings = new ArrayList<>(result.findings());
        findings.addAll(filters.isEmpty() ? chain.findings() : chain.findingsExceptGaps());
        if (!filters.isEmpty() && !allowFiltered) {
            findings.add(
                    "the export is filtered by %s; export the whole log, or pass --allow-filtered"
                            .formatted(filters));
        }
        if (!findings.isEmpty()) {
            findings.forEach(this::print);
            return CommandException.NEGATIVE;
        }
        ExportSignature signature = result.signature().orElseThrow();
        print("OK: signed at %s, and not changed since".formatted(signature.time()));
        print(
                "entries: %d, %s"
                        .formatted(
                                signature.lines().count(),
                                filters.isEmpty() ? "the whole log" : "filtered by " + filters));
        chain.seams().forEach(this::print);
        if (filters.isEmpty()) {
            chain.missingStart().ifPresent(this::print);
            chain.end().ifPresent(this::printEnd);
        }
        return 0;
    }

    private int reportChain(ExportCheck check, boolean hasSignature) {
        List<String> findings = check.findings();
        findings.forEach(this::print);
        if (!findings.isEmpty()) {
            return CommandException.NEGATIVE;
        }
        AuditEntry.Link end =
                check.end()
                        .orElseThrow(() ->
                                CommandException.trouble("%s has no entries".formatted(file)));
        if (check.checked() == 0) {
            throw CommandException.trouble(
                    "the only entry in %s follows a missing one, so nothing was checked: export the log"
                                    .formatted(file)
                            + " without filters, or pass the previous export's end value with --after");
        }
        print("OK: intact entries: " + check.checked());
        check.remarks().forEach(this::print);
        if (hasSignature) {
            print("not checked: the signature, and so whether the file is complete; pass --key");
        }
        printEnd(end);
        return 0;
    }

    private void printEnd(AuditEntry.Link end) {
        print("end: %d:%s".formatted(end.position(), end.hash()));
    }

    private void print(String line) {
        cli.out().println(OutputText.plain(line));
    }

    private void read(ExportCheck chain, ExportSignatureCheck signature) {
        try (InputStream in = InputFiles.open(cli, file);
                BufferedReader lines = TextDecoder.reader(in)) {
            String line = lines.readLine();
            while (line != null) {
                // A blank line keeps the numbers of later lines.
                chain.add(signature.add(line) ? "" : line);
                line = lines.readLine();
            }
        } catch (TextException e) {
            throw CommandException.negative("%s, %s".formatted(file, e.located()));
        } catch (IOException e) {
            throw CommandException.trouble("cannot read %s: %s".formatted(file, e));
        } catch (IllegalArgumentException notWhole) {
            throw CommandException.trouble("%s: %s".formatted(file, notWhole.getMessage()));
        }
    }

    private static Optional<AuditEntry.Link> link(String option, @Nullable String text) {
        if (text == null) {
            return Optional.empty();
        }
        Matcher link = LINK.matcher(text);
        if (!link.matches()) {
            throw CommandException.trouble(
                    "%s must be what a check printed after \"end: \"".formatted(option));
        }
        return Optional.of(new AuditEntry.Link(Long.parseLong(link.group(1)), link.group(2)));
    }
}
