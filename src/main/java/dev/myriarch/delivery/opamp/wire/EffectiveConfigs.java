package dev.myriarch.delivery.opamp.wire;

import dev.myriarch.delivery.opamp.wire.AgentMessage.EffectiveConfigReport;
import dev.myriarch.delivery.temporary.TemporaryConfig;
import dev.myriarch.fleet.agent.drift.OversizedReport;
import dev.myriarch.lib.base.BoundedCache;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.proto.AgentConfigFile;
import dev.myriarch.lib.proto.EffectiveConfig;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads and redacts the configurations that agents report. That is the most expensive part of a
 * message, and a supervisor repeats its last report with every offer and every new connection, so
 * repeats are recognized by their digest. Thread-safe and bounded.
 */
final class EffectiveConfigs {
    private static final int MAX_CONTENT_TYPE = 128;
    private static final String YAML = "text/yaml";

    /** With {@code reports_raw_config}: the same configuration again, references unresolved. */
    private static final String RAW_FILE = "raw";

    /** Of the limit for a report, so many times may its files take once they are redacted. */
    private static final int GROWTH = 4;

    /** More than a replica has. */
    private static final int MOST_AGENTS = 50_000;

    private final SecretRedactor redactor;
    private final long maxBytes;
    private final LargeReportLimiter largeReports;
    private final BoundedCache<AgentId, LastReport> lastReports =
            BoundedCache.clearedWhenFull(MOST_AGENTS);

    /**
     * @param digest of the report as it was sent
     * @param secrets the checksum of the secrets that were removed
     * @param hash of the redacted body
     */
    private record LastReport(byte[] digest, long secrets, ConfigHash hash) {}

    EffectiveConfigs(SecretRedactor redactor, long maxBytes, LargeReportLimiter largeReports) {
        this.largeReports = largeReports;
        this.redactor = redactor;
        this.maxBytes = maxBytes;
    }

    /**
     * An empty body is no report: the supervisor sends one before its collector has started.
     *
     * @param isLarge of its message; the body of a repeat is made later, and needs a turn then
     */
    Optional<EffectiveConfigReport> read(AgentId agent, EffectiveConfig config, boolean isLarge) {
        Map<String, AgentConfigFile> files = new TreeMap<>(config.getConfigMap().getConfigMapMap());
        files.values().removeIf(file -> file.getBody().isEmpty());
        if (files.containsKey("")) {
            files.remove(RAW_FILE);
        }
        long size = files.values().stream().mapToLong(file -> file.getBody().size()).sum();
        if (files.isEmpty()) {
            return Optional.empty();
        }
        boolean isTemporary = files.values().stream().anyMatch(EffectiveConfigs::isTemporary);
        Optional<ConfigHash> offeredFile =
                Optional.ofNullable(files.get(Brand.CONFIG_KEY))
                        .map(file -> ConfigHash.of(file.getBody().toByteArray()));
        if (size > maxBytes) {
            byte[] notice = OversizedReport.notice(size, maxBytes);
            return Optional.of(
                    new EffectiveConfigReport(
                            ConfigHash.of(notice),
                            () -> notice,
                            YAML,
                            Optional.empty(),
                            isTemporary,
                            offeredFile));
        }
        String type = files.values().iterator().next().getContentType();
        String contentType = type.isEmpty() || type.length() > MAX_CONTENT_TYPE ? YAML : type;
        byte[] digest = Sha256.digest(config.toByteArray());
        long secrets = redactor.secretsChecksum();
        LastReport last = lastReports.get(agent);
        if (last != null && last.secrets() == secrets && Arrays.equals(last.digest(), digest)) {
            return Optional.of(
                    new EffectiveConfigReport(
                            last.hash(),
                            () -> largeReports.read(isLarge, () -> body(redacted(files))),
                            contentType,
                            Optional.empty(),
                            isTemporary,
                            offeredFile));
        }
        SecretRedactor.Redacted redacted = redacted(files);
        byte[] body = body(redacted);
        ConfigHash hash = ConfigHash.of(body);
        lastReports.put(agent, new LastReport(digest, secrets, hash));
        return Optional.of(
                new EffectiveConfigReport(
                        hash, () -> body, contentType, redacted.tree(), isTemporary, offeredFile));
    }

    private static boolean isTemporary(AgentConfigFile file) {
        return file.getBody().toString(StandardCharsets.ISO_8859_1).contains(TemporaryConfig.PATH);
    }

    private static byte[] body(SecretRedactor.Redacted redacted) {
        return redacted.text().getBytes(StandardCharsets.UTF_8);
    }

    /** One file as it is; several as documents in the order in which a supervisor merges them. */
    private SecretRedactor.Redacted redacted(Map<String, AgentConfigFile> files) {
        if (files.size() == 1) {
            return redacted(files.values().iterator().next());
        }
        StringBuilder text = new StringBuilder();
        for (Map.Entry<String, AgentConfigFile> file : files.entrySet()) {
            if (text.length() > GROWTH * maxBytes) {
                text.append("--- # the other files are left out: too large\n");
                break;
            }
            String comment = redactor.redactMessage(file.getKey()).replaceAll("\\p{Cntrl}", " ");
            text.append("--- # ").append(comment).append('\n');
            text.append(redacted(file.getValue()).text());
            if (text.charAt(text.length() - 1) != '\n') {
                text.append('\n');
            }
        }
        return new SecretRedactor.Redacted(text.toString(), Optional.empty());
    }

    private SecretRedactor.Redacted redacted(AgentConfigFile file) {
        return redactor.readConfig(file.getBody().toStringUtf8());
    }
}
