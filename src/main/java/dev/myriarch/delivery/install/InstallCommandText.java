package dev.myriarch.delivery.install;

import static dev.myriarch.delivery.install.CommandValues.quoteForPowerShell;

import dev.myriarch.distribution.artifact.Distribution;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.names.HostPackage;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Builds the install command that a user copies to a host: a constant script, followed by the
 * values as separate arguments. No value of a request is ever interpolated into the script.
 */
final class InstallCommandText {
    /** A person puts the enrollment token here; the server does not know it. */
    static final String TOKEN_PLACEHOLDER = "@@MYRIARCH_ENROLLMENT_TOKEN@@";

    private static final String TOKEN_END = "MYRIARCH_TOKEN_END";
    private static final String LINUX = script("linux-command.sh");
    private static final String WINDOWS = script("windows-command.ps1");

    private InstallCommandText() {}

    /**
     * What a command says besides what its request does.
     *
     * @param server where hosts reach the server
     * @param distribution of the fleet that the request names
     * @param updaterKeys PEM; present if updaters are signed with a key
     * @param privateCas PEM; present if hosts need them to verify the server
     */
    record Facts(
            String server,
            BundleName bundle,
            String sha256,
            Optional<Distribution> distribution,
            Optional<String> updaterKeys,
            Optional<String> privateCas) {}

    static String of(Facts facts, CommandRequest request) {
        return facts.bundle().platform().isWindows()
                ? windows(facts, request)
                : linux(facts, request);
    }

    private static boolean isLab(CommandRequest request) {
        return request.variant() == CommandRequest.Variant.LAB;
    }

    private static Optional<String> tokenFile(Facts facts, CommandRequest request) {
        return request.variant() == CommandRequest.Variant.TOKEN_FILE
                ? Optional.ofNullable(request.tokenFiles().get(facts.bundle().platform().os()))
                : Optional.empty();
    }

    private static String linux(Facts facts, CommandRequest request) {
        Optional<String> tokenFile = tokenFile(facts, request);
        List<String> values =
                new ArrayList<>(
                        List.of(
                                facts.server(),
                                facts.bundle().toString(),
                                facts.sha256(),
                                isLab(request) ? "=http,https" : "=https",
                                tokenFile.orElse(""),
                                request.linux().caFile().orElse("")));
        values.addAll(options(facts, request));
        values.addAll(request.linux().arguments());
        facts.updaterKeys()
                .filter(_ -> request.linux().allows(HostPackage.UPDATER))
                .ifPresent(keys -> values.addAll(List.of("--updater-key", inline(keys))));
        boolean oneLine = request.linux().oneLine();
        String script = linuxBootstrap(facts.privateCas());
        String command =
                "sudo sh -c '%s' sh %s"
                        .formatted(
                                oneLine
                                        ? linuxLine(
                                                curlOptions(facts, request.linux(), values),
                                                Sha256.hex(script))
                                        : script,
                                values.stream()
                                        .map(CommandValues::quote)
                                        .collect(Collectors.joining(" ")));
        if (!request.variant().hasTokenInCommand()) {
            return command + "\n";
        }
        // Shells have echo built in, so the token is in no process's arguments.
        return oneLine
                ? "echo '%s' | %s\n".formatted(TOKEN_PLACEHOLDER, command)
                : "%s <<'%s'\n%s\n%s\n".formatted(command, TOKEN_END, TOKEN_PLACEHOLDER, TOKEN_END);
    }

    /**
     * Downloads the bootstrap script into a variable, and runs that variable only if it has the
     * expected SHA-256. The limit leaves room for the largest CA bundle.
     */
    private static String linuxLine(String curlOptions, String sha256) {
        return """
        f() { echo "ERROR $2" >&2; exit $1; }; \
        command -v curl >/dev/null || f 11 "[tool_missing] install curl"; \
        s=$(curl -fsSg --retry 3 -m 60 --proto "$4"%s "$1/api/v1/install/bundles/bootstrap.sh" | head -c 99999); \
        [ -n "$s" ] || f 30 "[download_failed] no script from $1; 503 can be a restore hold"; \
        [ "$(printf %%s "$s" | sha256sum)" = "%s  -" ] || f 31 "[checksum_mismatch] copy the command again"; \
        eval "$s"\
        """
                .formatted(curlOptions, sha256);
    }

    /**
     * Without a final line break, which the shell would drop before it computes the hash.
     *
     * @param privateCas PEM that the server has encoded, so it has no quotes or other text of the
     *     file
     */
    static String linuxBootstrap(Optional<String> privateCas) {
        return "server_ca=\"%s\"\n%s".formatted(privateCas.orElse(""), LINUX);
    }

    /**
     * How curl reaches the bootstrap script. A host that lacks the private CA cannot verify that
     * one connection: it sends no token there, and the hash authenticates the response.
     *
     * @param values the command's arguments, to which the options refer by position
     */
    private static String curlOptions(Facts facts, HostOptions host, List<String> values) {
        StringBuilder options = new StringBuilder();
        if (host.caFile().isPresent()) {
            options.append(" --cacert \"$6\"");
        } else if (facts.privateCas().isPresent()) {
            options.append(" -k");
        }
        UnaryOperator<String> argument = value -> "\"${%d}\"".formatted(values.indexOf(value) + 1);
        host.proxyUrl()
                .map(argument)
                .ifPresent(url -> options.append(" --noproxy \"\" --proxy ").append(url));
        host.clientCertFile()
                .map(argument)
                .ifPresent(file -> options.append(" --cert ").append(file));
        host.clientKeyFile()
                .map(argument)
                .ifPresent(file -> options.append(" --key ").append(file));
        return options.toString();
    }

    private static String windows(Facts facts, CommandRequest request) {
        String token =
                switch (request.variant()) {
                    case TOKEN_FILE ->
                            "TokenFile = "
                                    + quoteForPowerShell(tokenFile(facts, request).orElseThrow());
                    case TOKEN_PROMPT -> "Prompt = 'Enrollment token'";
                    case TOKEN_INLINE, LAB -> "Token = " + quoteForPowerShell(TOKEN_PLACEHOLDER);
                };
        return """
        & { param([hashtable]$P)
        %s
        } @{
        Server = %s
        Bundle = %s
        Sha256 = %s
        %s
        Options = @(%s)
        }
        """
                .formatted(
                        WINDOWS,
                        quoteForPowerShell(facts.server()),
                        quoteForPowerShell(facts.bundle().toString()),
                        quoteForPowerShell(facts.sha256()),
                        token,
                        options(facts, request).stream()
                                .map(CommandValues::quoteForPowerShell)
                                .collect(Collectors.joining(", ")));
    }

    /** Options of the installer, each name and each value an argument of its own. */
    private static List<String> options(Facts facts, CommandRequest request) {
        boolean isWindows = facts.bundle().platform().isWindows();
        List<String> options = new ArrayList<>();
        CommandValues.ATTRIBUTES.forEach((key, attribute) -> {
            String value = request.attributes().get(key);
            if (value != null) {
                options.addAll(List.of(isWindows ? attribute.windows() : attribute.linux(), value));
            }
        });
        request.fleet()
                .ifPresent(name -> options.addAll(List.of(isWindows ? "-Fleet" : "--fleet", name)));
        request.version()
                .ifPresent(version ->
                        options.addAll(
                                List.of(
                                        isWindows ? "-CollectorVersion" : "--collector-version",
                                        version.toString())));
        facts.distribution()
                .filter(each ->
                        !each.isBuiltIn() && each.verification() != Distribution.Verification.OFF)
                .ifPresent(own -> options.addAll(trust(own, isWindows)));
        if (request.deleteTokenFile()) {
            options.add(isWindows ? "-DeleteTokenFile" : "--delete-token-file");
        }
        if (isLab(request)) {
            options.add(isWindows ? "-Insecure" : "--insecure");
        }
        return options;
    }

    /**
     * The user sees the signer in the command, and the host keeps it whatever the server says
     * later.
     */
    private static List<String> trust(Distribution own, boolean isWindows) {
        Distribution.Signer signer = own.signer();
        Map<String, String> values = new LinkedHashMap<>();
        if (!own.binary().equals(own.name())) {
            values.put("Binary", own.binary());
        }
        if (signer.publicKeys().isEmpty()) {
            values.put("Identity", signer.name());
            values.put("Issuer", signer.issuer());
        } else {
            values.put("Key", inline(signer.publicKeys()));
        }
        List<String> options =
                new ArrayList<>(
                        List.of(isWindows ? "-Distribution" : "--distribution", own.name()));
        values.forEach((name, value) ->
                options.addAll(
                        List.of(
                                isWindows
                                        ? "-Distribution" + name
                                        : "--distribution-" + name.toLowerCase(Locale.ROOT),
                                value)));
        return options;
    }

    /** The form in which the installers take a key instead of its file. */
    private static String inline(String pem) {
        return "base64:"
                + Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII));
    }

    /** Without its comments, which explain it to us. */
    private static String script(String name) {
        try (InputStream file =
                Objects.requireNonNull(InstallCommandText.class.getResourceAsStream(name), name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.strip().startsWith("#"))
                    .collect(Collectors.joining("\n"));
        } catch (IOException e) {
            throw new UncheckedIOException("the program lacks its resource " + name, e);
        }
    }
}
