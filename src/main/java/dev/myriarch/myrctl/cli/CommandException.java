package dev.myriarch.myrctl.cli;

import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.report.Report;
import dev.myriarch.myrctl.report.ReportFormat;
import java.util.Optional;

/** Ends a command with a message for the user. */
public final class CommandException extends RuntimeException {
    /** A negative answer, such as an invalid repository. */
    public static final int NEGATIVE = 1;

    /** Wrong usage, or something that keeps the command from giving an answer. */
    public static final int TROUBLE = 2;

    /** What was waited for did not come in time. */
    static final int TIMEOUT = 3;

    /** Nobody is signed in, or the role is not enough. */
    static final int NOT_PERMITTED = 4;

    /** The server does not answer. */
    static final int UNREACHABLE = 5;

    private final int exitCode;
    private final transient Optional<Report> report;

    private CommandException(int exitCode, String message, Optional<Report> report) {
        super(message);
        this.exitCode = exitCode;
        this.report = report;
    }

    public static CommandException negative(String message) {
        return new CommandException(NEGATIVE, message, Optional.empty());
    }

    public static CommandException trouble(String message) {
        return new CommandException(TROUBLE, message, Optional.empty());
    }

    public static CommandException timeout(String message) {
        return new CommandException(TIMEOUT, message, Optional.empty());
    }

    public static CommandException notPermitted(String message) {
        return new CommandException(NOT_PERMITTED, message, Optional.empty());
    }

    public static int exitCode(RemoteException.Kind kind) {
        return switch (kind) {
            case REFUSED -> NEGATIVE;
            case TROUBLE -> TROUBLE;
            case NOT_PERMITTED -> NOT_PERMITTED;
            case UNREACHABLE -> UNREACHABLE;
        };
    }

    /** A command cannot do its work, because the repository is not valid. */
    public static CommandException invalid(Report report) {
        return new CommandException(
                NEGATIVE,
                "the repository is not valid\n" + ReportFormat.TEXT.write(report).stripTrailing(),
                Optional.of(report));
    }

    /** The same where the negative answer would mean something else. */
    public CommandException asTrouble() {
        return new CommandException(TROUBLE, String.valueOf(getMessage()), report);
    }

    /** What is wrong with the repository, for the formats that programs read. */
    public Optional<Report> report() {
        return report;
    }

    public int exitCode() {
        return exitCode;
    }
}
