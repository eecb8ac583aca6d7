package dev.myriarch.week;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An action that the product offers for a fleet.
 *
 * @param command empty if no single command does it
 * @param fleets the names of the fleets that it claims to change
 */
record Advice(FleetId fleet, String kind, String text, String command, List<String> fleets) {
    private static final Pattern WORD = Pattern.compile("'[^']*'|\"[^\"]*\"|\\S+");

    /** The actions in the reason of a status or of a history entry. */
    static List<Advice> of(FleetId fleet, Value status) {
        return ResponseFields.list(status, "reason.actions").stream()
                .map(action ->
                        new Advice(
                                fleet,
                                ResponseFields.text(action, "kind"),
                                ResponseFields.text(action, "text"),
                                ResponseFields.text(action, "command"),
                                action.at("fleets").textsOrEmpty()))
                .toList();
    }

    /** One for each command of a chain with {@code &&}. */
    List<Advice> parts() {
        return Stream.of(command.split(" && ", -1))
                .map(part -> new Advice(fleet, kind, text, part, fleets))
                .toList();
    }

    /** As a shell splits the command, without the program. */
    List<String> arguments() {
        return WORD.matcher(command)
                .results()
                .skip(1)
                .map(word -> word.group().replaceAll("^['\"]|['\"]$", ""))
                .toList();
    }

    /** Such as {@code fleet revert}. */
    String verb() {
        return String.join(" ", arguments().subList(0, 2));
    }

    /** The fleet that a command for one fleet or rollout acts on. */
    FleetId target() {
        return verb().startsWith("fleet ")
                ? FleetId.of(arguments().get(2))
                : fleets.stream().map(FleetId::of).findFirst().orElse(fleet);
    }

    /** The commits of a {@code git revert}, in its order. */
    List<GitBranch.Entry> commits(GitBranch git) {
        return git.named(arguments().stream().skip(1).toList());
    }

    /** Empty if the command does not have the option. */
    String option(String name) {
        Matcher option = Pattern.compile(name + "[ =](\\S+)").matcher(command);
        return option.find() ? option.group(1) : "";
    }

    boolean isGitRevert() {
        return command.startsWith("git revert ");
    }

    /** The fleet on whose page it stands needs no mention. */
    boolean announces(FleetId changed) {
        return changed == fleet || fleets.stream().anyMatch(name -> FleetId.of(name) == changed);
    }
}
