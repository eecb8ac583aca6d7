package dev.myriarch.fleet.blueprint.collector;

import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds an {@code exclude} of a file receiver that is only a file's name. The receiver compares it
 * with the whole path, and so reads the file. Pure.
 */
final class FileExcludeCheck {
    /** A glob without a directory, and without a variable that could hold one. */
    private static final Pattern FILE_NAME = Pattern.compile("(?!\\*\\*$)[^/\\\\$]++");

    private static final Pattern WINDOWS_ROOT = Pattern.compile("[A-Za-z]:[\\\\/]|\\\\\\\\");

    private FileExcludeCheck() {}

    static List<Finding> check(MapNode tree) {
        MapNode receivers = SignalCheck.map(tree, "receivers");
        List<Finding> findings = new ArrayList<>();
        for (String id : receivers.entries().keySet()) {
            if (ComponentAliases.presentName(ComponentKind.RECEIVER, FieldCheck.type(id))
                    .equals("file_log")) {
                findings.addAll(check(id, SignalCheck.map(receivers, id)));
            }
        }
        return findings;
    }

    private static List<Finding> check(String id, MapNode receiver) {
        ConfigNode.Entry exclude = receiver.entries().get("exclude");
        List<String> includes = receiver.toValue().at("include").textsOrEmpty();
        boolean isWindows =
                includes.stream().allMatch(each -> WINDOWS_ROOT.matcher(each).lookingAt());
        boolean isUnix = includes.stream().allMatch(each -> each.startsWith("/"));
        if (exclude == null || includes.isEmpty() || !(isWindows || isUnix)) {
            return List.of();
        }
        return exclude.value().toValue().textsOrEmpty().stream()
                .filter(FILE_NAME.asMatchPredicate())
                .map(glob ->
                        "%s excludes nothing in %s, which compares it with the whole path; put %s before it"
                                .formatted(
                                        Quote.of(glob), Quote.of(id), isWindows ? "**\\" : "**/"))
                .map(text ->
                        Finding.info(IssueCode.EXCLUDE_MATCHES_NOTHING, exclude.keyOrigin(), text)
                                .advisory())
                .toList();
    }
}
