package dev.myriarch.platform.audit;

import dev.myriarch.platform.evidence.EvidenceException;
import dev.myriarch.platform.evidence.VerificationKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Compares the lines of an export with its {@link ExportSignature}. Confined to one check. */
public final class ExportSignatureCheck {
    private final ExportDigest digest = new ExportDigest();
    private Optional<String> signature = Optional.empty();
    private long linesAfter;

    /**
     * @param signature present if a trusted key made it, even if the lines differ from it
     * @param findings empty only for a signed and unchanged export
     */
    public record Result(Optional<ExportSignature> signature, List<String> findings) {}

    /**
     * The next line of the file. Blank lines, which editors and shells add, do not count.
     *
     * @return whether the line is the signature, and so no entry
     */
    public boolean add(String line) {
        if (line.isBlank()) {
            return false;
        }
        if (signature.isPresent()) {
            linesAfter++;
        } else if (ExportSignature.isOne(line)) {
            signature = Optional.of(line);
            return true;
        } else {
            digest.add(line);
        }
        return false;
    }

    public boolean hasSignature() {
        return signature.isPresent();
    }

    /** Call it once, after the last line. */
    public Result finish(List<VerificationKey> trusted) {
        if (signature.isEmpty()) {
            return failed(
                    "the file has no signature: its end was cut off, or it was exported without signed=true");
        }
        try {
            return ExportSignature.open(signature.get(), trusted)
                    .map(signed -> new Result(Optional.of(signed), differences(signed.lines())))
                    .orElseGet(() -> failed("the line of the signature was changed"));
        } catch (EvidenceException e) {
            return failed("the signature is not valid: " + e.getMessage());
        }
    }

    private static Result failed(String finding) {
        return new Result(Optional.empty(), List.of(finding));
    }

    private List<String> differences(ExportDigest.Result signed) {
        ExportDigest.Result actual = digest.finish();
        List<String> findings = new ArrayList<>();
        if (actual.count() != signed.count()) {
            findings.add(
                    "entries: the server signed %d, and the file has %d"
                            .formatted(signed.count(), actual.count()));
        }
        if (actual.firstId() != signed.firstId()) {
            findings.add(
                    "the newest signed entry, %d, is not in the first line"
                            .formatted(signed.firstId()));
        }
        if (actual.lastId() != signed.lastId()) {
            findings.add(
                    "the oldest signed entry, %d, is not in the line before the signature"
                            .formatted(signed.lastId()));
        }
        if (findings.isEmpty() && !actual.sha256().equals(signed.sha256())) {
            findings.add(
                    "the entries differ from what the server signed: a name, another field or their order was changed");
        }
        if (linesAfter > 0) {
            findings.add("lines after the signature: " + linesAfter);
        }
        return findings;
    }
}
