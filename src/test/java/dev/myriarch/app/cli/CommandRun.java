package dev.myriarch.app.cli;

import dev.myriarch.app.Myriarchd;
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
        commandLine.setOut(new PrintWriter(out, true));
        commandLine.setErr(new PrintWriter(err, true));
        int code = commandLine.execute(arguments);
        return new CommandRun(code, out.toString().lines().toList(), err.toString());
    }
}
