package dev.myriarch.app.setup;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A temporary systemd unit that runs a command with the user, variables, credentials and view of
 * the file system that myriarchd.service has. Pure.
 *
 * @param name ends with {@code .service}
 * @param user of the service; empty for root
 * @param output the file for the command's output
 */
record CheckUnit(String name, String user, List<String> command, Path output) {
    /**
     * An allowlist, because other directives affect the running server: for example, systemd
     * deletes a RuntimeDirectory= when the check ends.
     */
    private static final Pattern COPIED =
            Pattern.compile(
                    "(DynamicUser|Group|SupplementaryGroups|Environment(File)?|(Pass|Unset)Environment"
                            + "|(Load|Set|Import)Credential(Encrypted)?|StateDirectory(Mode)?|WorkingDirectory"
                            + "|Protect(Home|System)|Private(Tmp|Devices|Users)|TemporaryFileSystem"
                            + "|(ReadOnly|ReadWrite|Inaccessible|Bind|BindReadOnly)Paths"
                            + "|CapabilityBoundingSet|AmbientCapabilities|NoNewPrivileges)\\s*=.*");

    /**
     * @param service the output of {@code systemctl cat}: the unit, and its drop-ins in their order
     */
    String text(String service) {
        return """
        [Unit]
        Description=Checks the settings of myriarch
        [Service]
        %s
        User=%s
        BindReadOnlyPaths=-/run/credentials/%s:%s
        Type=oneshot
        TimeoutStartSec=180
        StandardOutput=file:%s
        ExecStart=%s
        """
                .formatted(
                        String.join("\n", copiedDirectives(service)),
                        user,
                        name,
                        SettingsDirectory.CREDENTIALS_DIRECTORY,
                        output,
                        command.stream().map(CheckUnit::quote).collect(Collectors.joining(" ")));
    }

    private static List<String> copiedDirectives(String service) {
        String logicalLines = service.replaceAll("(?m)^[ \\t]*[#;].*\\n?", "").replace("\\\n", " ");
        List<String> copied = new ArrayList<>();
        String section = "";
        for (String line : logicalLines.lines().map(String::strip).toList()) {
            if (line.startsWith("[")) {
                section = line;
            } else if (section.equals("[Service]") && COPIED.matcher(line).matches()) {
                copied.add(line);
            }
        }
        return copied;
    }

    private static String quote(String word) {
        return '"'
                + word.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("%", "%%")
                        .replace("$", "$$")
                + '"';
    }
}
