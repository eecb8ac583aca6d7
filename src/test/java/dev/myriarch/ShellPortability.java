package dev.myriarch;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds what fails in a script with Bash 3.2 and the BSD tools of macOS. It matches known patterns
 * line by line. A comment {@code # portable: REASON} exempts the next line.
 */
final class ShellPortability {
    private record Rule(String problem, Pattern pattern) {
        Rule(String problem, String... alternatives) {
            this(problem, Pattern.compile(String.join("|", alternatives)));
        }
    }

    /** Up to any later word of the same command. */
    private static final String ARGUMENTS = "(?: [^|;&()]*)? ";

    private static final List<Rule> RULES =
            List.of(
                    new Rule(
                            "needs Bash 4 or newer",
                            "\\b(mapfile|readarray|coproc|globstar|lastpipe|inherit_errexit)\\b",
                            "\\b(BASHPID|EPOCHSECONDS|EPOCHREALTIME|SRANDOM)\\b",
                            "\\b(declare|local|typeset|readonly)( -\\w+)* -\\w*[Aglnu]",
                            "\\bwait -[fnp]",
                            option("read", "-\\w*[Ni]|-\\w*t ?\\d*\\.\\d+"),
                            "\\$\\{\\w+(\\[[^]]*])?([,^]|@\\w}|:\\d*:-\\d)",
                            "\\$\\{\\w+\\[-\\d",
                            "\\$\\{[@*]}",
                            "\\[ (! )?-v ",
                            " \\|& |&>>|;&|\\s\\{\\w+}[<>]|%\\([^)]*\\)T",
                            "\\{\\d+\\.\\.\\d+\\.\\.",
                            "\\$\\(case \\S+ in [^(]",
                            "(^|\\s)(source|\\.) <\\("),
                    new Rule(
                            "needs GNU tools",
                            option("sed", "-[nE]*[iz]|['\"]0,/\\S*"),
                            "\\b(sed|edit_in_place)( -n)? '[^']*\\\\[+?|swbUL]",
                            option("grep", "-[a-zA-Z]*P\\w*"),
                            option("date", "-u?d|\\S*%\\d?N\\S*"),
                            option("stat", "-c\\S*"),
                            option("find", "-printf|-regextype|-executable|-readable|-xtype"),
                            option("head", "-[nc] ?-\\d+"),
                            option("xargs", "-[ad]"),
                            option("cp|mv|ln", "-[a-z]*[Ttu]"),
                            option("install", "-D\\w*"),
                            option("du", "-s?b"),
                            option("mktemp", "-d?p"),
                            option("readlink", "-[em]"),
                            option("base64", "-w\\d*"),
                            option("touch", "-d \"?@\\S*"),
                            option("tar", "--(sort|mtime|mode|transform|wildcards)\\S*"),
                            "\\b(chmod|cp|cut|date|du|ln|mkdir|mktemp|mv|ps|rm|sed|stat|wc)"
                                    + "( -\\w+)* --[a-z]",
                            "\\b(gensub|asorti?|strftime|systime|strtonum)\\("));

    private static final Pattern LINUX_COMMAND =
            Pattern.compile(
                    "(?:^|[|&;({!]|\\b(?:if|then|else|do|exec|xargs) )\\s*(flock|setsid|timeout|nproc"
                            + "|tac|shuf|realpath|stdbuf|getent|(?:md5|sha\\d+)sum)(?=[ );]|$)");
    private static final Pattern UNGUARDED_ARRAY =
            Pattern.compile("(?<!]\\+\")\\$\\{([a-z_]\\w*)\\[[@*]]}");

    private ShellPortability() {}

    /** Each problem starts with its line number. */
    static List<String> problems(String script) {
        List<String> problems = new ArrayList<>();
        List<String> lines = script.lines().map(String::strip).toList();
        for (int index = 0; index < lines.size(); index++) {
            String line = lines.get(index);
            boolean exempt = index > 0 && lines.get(index - 1).startsWith("# portable: ");
            if (!exempt && !line.startsWith("#")) {
                for (String problem : lineProblems(line, script)) {
                    problems.add((index + 1) + ": «" + line + "» " + problem);
                }
            }
        }
        return problems;
    }

    private static List<String> lineProblems(String line, String script) {
        List<String> problems = new ArrayList<>();
        RULES.stream()
                .filter(rule -> rule.pattern().matcher(line).find())
                .forEach(rule -> problems.add(rule.problem()));
        LINUX_COMMAND
                .matcher(line)
                .results()
                .map(match -> match.group(1))
                .filter(name -> !line.contains("command -v " + name))
                .forEach(name -> problems.add("needs " + name + ", which macOS lacks"));
        if (line.contains("/proc/")) {
            problems.add("needs /proc, which macOS lacks");
        }
        if (UNGUARDED_ARRAY
                .matcher(line)
                .results()
                .anyMatch(use -> mayBeEmpty(use.group(1), script))) {
            problems.add("fails in Bash 3.2 if the array is empty; write ${a[@]+\"${a[@]}\"}");
        }
        return problems;
    }

    /**
     * True unless the script assigns the array, and always with a first word that cannot vanish.
     */
    private static boolean mayBeEmpty(String array, String script) {
        List<String> firstWords =
                Pattern.compile("\\b" + array + "=\\(\\s*([^\\s)]*)")
                        .matcher(script)
                        .results()
                        .map(assignment -> assignment.group(1))
                        .toList();
        return firstWords.isEmpty()
                || firstWords.stream().anyMatch(word -> word.matches("|\\$.*|.*[@*].*"));
    }

    private static String option(String commands, String options) {
        return "(?<![\\w$-])(" + commands + ")" + ARGUMENTS + "(" + options + ")(?=[ )]|$)";
    }
}
