package dev.myriarch.lib.redaction;

import java.util.Locale;
import java.util.Map;

/**
 * Tells which words of a command are secrets, by the options before them: {@code --token …}, {@code
 * curl -u user:…}, {@code mysql -p…}. Takes the words in their order. Confined to one command.
 */
final class CommandWords {
    /** No part of the word is a secret. */
    static final int NONE = -1;

    /** Programs with options of one letter that take a secret. */
    private static final Map<String, String> OPTIONS =
            Map.ofEntries(
                    Map.entry("sshpass", "p"),
                    Map.entry("mongo", "p"),
                    Map.entry("mongosh", "p"),
                    Map.entry("mongodump", "p"),
                    Map.entry("mongorestore", "p"),
                    // docker login, az login
                    Map.entry("login", "p"),
                    Map.entry("redis-cli", "a"),
                    Map.entry("valkey-cli", "a"),
                    Map.entry("ldapsearch", "w"),
                    Map.entry("ldapwhoami", "w"),
                    Map.entry("ldapmodify", "w"),
                    Map.entry("sqlcmd", "P"),
                    Map.entry("bcp", "P"),
                    Map.entry("ipmitool", "P"),
                    Map.entry("snmpget", "cAX"),
                    Map.entry("snmpwalk", "cAX"),
                    Map.entry("snmpbulkwalk", "cAX"));

    private enum Next {
        ANYTHING,
        SECRET,
        USER_AND_PASSWORD,
        HEADER
    }

    private String program;
    private Next next = Next.ANYTHING;

    /**
     * @param program the one that gets the words, when it is not among them; may be empty
     */
    CommandWords(String program) {
        this.program = name(program);
    }

    boolean isValueNext() {
        return next != Next.ANYTHING;
    }

    /** Where the secret begins in {@code word}, which ends with it. */
    int secretIn(String word) {
        if (word.equals("\\")) {
            return NONE;
        }
        Next expected = next;
        next = Next.ANYTHING;
        if (word.length() > 1 && word.charAt(0) == '-') {
            return option(word);
        }
        if (expected == Next.ANYTHING) {
            program = isProgram(name(word)) ? name(word) : program;
        }
        return in(word, 0, expected);
    }

    private int option(String word) {
        int equals = word.indexOf('=');
        String name =
                word.substring(word.startsWith("--") ? 2 : 1, equals < 0 ? word.length() : equals);
        Next value = value(name);
        if (value != Next.ANYTHING) {
            next = equals < 0 ? value : Next.ANYTHING;
            return equals < 0 ? NONE : in(word, equals + 1, value);
        }
        boolean glued = word.length() > 2 && takesSecret(word.charAt(1), true);
        return glued ? in(word, 2, Next.SECRET) : NONE;
    }

    private Next value(String option) {
        return switch (option) {
            case "u", "U", "user", "proxy-user" -> Next.USER_AND_PASSWORD;
            case "H", "header" -> Next.HEADER;
            default -> isSecret(option) ? Next.SECRET : Next.ANYTHING;
        };
    }

    private boolean isSecret(String option) {
        if (option.length() == 1) {
            return takesSecret(option.charAt(0), false);
        }
        return option.chars().allMatch(c -> c == '-' || c == '_' || Character.isLetterOrDigit(c))
                && SecretNames.isSecretInText(option);
    }

    private boolean takesSecret(char option, boolean glued) {
        // These ask for the password when nothing follows the letter, and then comes a database.
        boolean asks = program.startsWith("mysql") || program.startsWith("mariadb");
        return asks
                ? glued && option == 'p'
                : OPTIONS.getOrDefault(program, "").indexOf(option) >= 0;
    }

    private static int in(String word, int from, Next expected) {
        String value = word.substring(from);
        return switch (expected) {
            case ANYTHING -> NONE;
            case SECRET -> HarmlessValues.isHarmless(value, from == 0, false) ? NONE : from;
            case USER_AND_PASSWORD -> password(word, from);
            case HEADER -> header(word, from);
        };
    }

    /** {@code 1000:1000} is the user and the group of a container. */
    private static int password(String word, int from) {
        int start = word.indexOf(':', from) + 1;
        String password = word.substring(start);
        boolean harmless =
                start == 0
                        || password.startsWith("//")
                        || password.chars().allMatch(Character::isDigit)
                        || SecretNames.isHarmlessValue(password);
        return harmless ? NONE : start;
    }

    /** A header that is named after a secret is found without its option. */
    private static int header(String word, int from) {
        int colon = word.indexOf(':', from);
        if (colon < 0) {
            return NONE;
        }
        String name = word.substring(from, colon);
        int start = colon + 1;
        while (start < word.length() && word.charAt(start) == ' ') {
            start++;
        }
        boolean harmless =
                HeaderNames.isHarmless(name)
                        || SecretNames.isSecretInText(name)
                        || SecretNames.isHarmlessValue(word.substring(start));
        return harmless ? NONE : start;
    }

    private static boolean isProgram(String name) {
        return OPTIONS.containsKey(name)
                || name.startsWith("mysql")
                || name.startsWith("mariadb")
                // Another command begins.
                || name.equals("|")
                || name.equals("&&");
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
    }
}
