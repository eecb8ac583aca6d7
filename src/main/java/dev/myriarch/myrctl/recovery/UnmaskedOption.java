package dev.myriarch.myrctl.recovery;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.ConfirmationPrompt;
import dev.myriarch.platform.gen.view.ActionPlanView;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/**
 * The consent to an action that loses masking. A person gives it by confirming a question that
 * names the loss. {@code --yes} skips that question, so a script needs this option.
 */
public final class UnmaskedOption {
    @Option(
            names = "--allow-unmasked",
            description =
                    "Consents to lost or altered masking, so that data may be exported unmasked.")
    private boolean isGiven;

    public boolean isGiven() {
        return isGiven;
    }

    /** The field of a request. */
    public static Map<String, Value> field(boolean isAllowed) {
        return isAllowed ? Map.of("allowUnmasked", Value.of(true)) : Map.of();
    }

    /**
     * Asks the question, continued with the masking that the plans lose.
     *
     * @return the field for the request
     * @throws CommandException without a consent
     */
    public Map<String, Value> confirm(
            CliContext cli,
            ConfirmationPrompt prompt,
            String question,
            List<ActionPlanView> plans) {
        List<String> lost = ActionPlanText.lostMasking(plans);
        if (!lost.isEmpty() && !isGiven && prompt.isSkipped()) {
            throw CommandException.negative(
                    "nothing was done, because data may be exported unmasked (%s); to consent, add --allow-unmasked"
                            .formatted(String.join("; ", lost)));
        }
        prompt.ask(cli, question + ActionPlanText.despiteLostMasking(plans));
        return field(isGiven || !lost.isEmpty());
    }
}
