package dev.myriarch.app.restore;

import dev.myriarch.lib.base.output.ControlCharacters;
import java.util.ArrayList;
import java.util.List;

/** What a review changed, and what it leaves to the administrator. Confined to one thread. */
public final class ReviewReport {
    private final List<String> changes = new ArrayList<>();
    private final List<String> decisions = new ArrayList<>();

    void changed(String line) {
        changes.add(ControlCharacters.replace(line));
    }

    /** Commands in the line must name objects by ID, because users choose the names. */
    void ask(String line) {
        decisions.add(ControlCharacters.replace(line));
    }

    public List<String> changes() {
        return List.copyOf(changes);
    }

    public List<String> decisions() {
        return List.copyOf(decisions);
    }
}
