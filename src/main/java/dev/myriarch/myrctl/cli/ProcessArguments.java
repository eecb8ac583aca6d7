package dev.myriarch.myrctl.cli;

/**
 * Refuses what Java could not decode in the locale's encoding. Java replaces those bytes with
 * U+FFFD, and a mask for a field of such a name would find nothing.
 */
public final class ProcessArguments {
    private ProcessArguments() {}

    /**
     * @throws CommandException if an argument or the name of the working directory has U+FFFD
     */
    public static void requireDecoded(String[] arguments) {
        for (int i = 0; i < arguments.length; i++) {
            requireDecoded("argument " + (i + 1), arguments[i]);
        }
        requireDecoded("the name of the working directory", System.getProperty("user.dir"));
    }

    /** The error does not quote the text, which can be a secret. */
    private static void requireDecoded(String subject, String text) {
        if (text.indexOf('\uFFFD') >= 0) {
            throw CommandException.trouble(
                    subject
                            + " is not valid in the locale's encoding; use UTF-8, and set LC_ALL=C.UTF-8");
        }
    }
}
