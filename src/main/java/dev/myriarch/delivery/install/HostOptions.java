package dev.myriarch.delivery.install;

import dev.myriarch.lib.base.names.HostPackage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The values of a request that only the command for Linux has, as they were sent.
 *
 * @param allow names of the host packages that the host accepts
 * @param oneLine whether the command downloads its script instead of containing it
 */
public record HostOptions(
        List<String> allow,
        Optional<String> caFile,
        Optional<String> clientCertFile,
        Optional<String> clientKeyFile,
        Optional<String> proxyUrl,
        boolean oneLine) {
    private static final Pattern PROXY =
            Pattern.compile("http://([A-Za-z0-9.-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}]):[0-9]{1,5}");

    public HostOptions {
        allow = List.copyOf(allow);
    }

    /** Everything that is wrong, without the values. */
    List<InstallProblem> problems() {
        List<InstallProblem> problems = new ArrayList<>();
        if (allow.stream().anyMatch(name -> HostPackage.parse(name).isEmpty())) {
            problems.add(invalid("allow", "takes connection, secrets, supervisor and updater"));
        }
        checkPath("caFile", caFile, "/etc/ssl/ca.pem", problems);
        checkPath("clientCertFile", clientCertFile, "/root/host.crt", problems);
        checkPath("clientKeyFile", clientKeyFile, "/root/host.key", problems);
        if (clientCertFile.isPresent() != clientKeyFile.isPresent()) {
            problems.add(
                    invalid(
                            clientCertFile.isPresent() ? "clientKeyFile" : "clientCertFile",
                            "is required: a client certificate and its key go together"));
        }
        if (proxyUrl.filter(url -> !PROXY.matcher(url).matches() || !CommandValues.isSafe(url))
                .isPresent()) {
            problems.add(invalid("proxyUrl", "must be http://HOST:PORT, without credentials"));
        }
        return problems;
    }

    boolean allows(HostPackage wanted) {
        return allow.stream().map(HostPackage::parse).anyMatch(Optional.of(wanted)::equals);
    }

    /** The installer's options; the command passes the CA file itself. */
    List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        if (!allow.isEmpty()) {
            arguments.add("--allow");
            arguments.add(String.join(",", allow.stream().distinct().sorted().toList()));
        }
        clientCertFile.ifPresent(file -> arguments.addAll(List.of("--client-cert", file)));
        clientKeyFile.ifPresent(file -> arguments.addAll(List.of("--client-key", file)));
        proxyUrl.ifPresent(url -> arguments.addAll(List.of("--proxy", url)));
        return arguments;
    }

    private static void checkPath(
            String field, Optional<String> path, String example, List<InstallProblem> problems) {
        if (path.filter(text -> !CommandValues.isPath(text, false)).isPresent()) {
            problems.add(invalid(field, "not the path of a file, such as " + example));
        }
    }

    private static InstallProblem invalid(String field, String message) {
        return new InstallProblem(InstallProblem.INVALID_VALUE, field, message);
    }
}
