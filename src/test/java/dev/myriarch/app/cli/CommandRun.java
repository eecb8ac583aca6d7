package dev.myriarch.app.cli;

import dev.myriarch.app.Myriarchd;
import java.io.BufferedWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import picocli.CommandLine;

/** A command of myriarchd in this process, with what it printed. */
public record CommandRun(int code, List<String> out, String err) {
    public static CommandRun of(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine commandLine = Myriarchd.commandLine(arguments);
        // Buffered like the real output, which loses what a command does not flush.
        commandLine.setOut(new PrintWriter(new BufferedWriter(out), true));
        commandLine.setErr(new PrintWriter(err, true));
        int code = commandLine.execute(arguments);
        return new CommandRun(code, out.toString().lines().toList(), err.toString());
    }
}
