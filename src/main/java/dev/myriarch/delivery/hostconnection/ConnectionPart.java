package dev.myriarch.delivery.hostconnection;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Arrays;

/** What an administrator can change about the connection of hosts. */
public enum ConnectionPart implements LowerCaseEnum {
    URL,
    CA_BUNDLE,
    CREDENTIAL;

    /** For a text that the API's contract has checked. */
    public static ConnectionPart of(String text) {
        return Arrays.stream(values())
                .filter(each -> each.text().equals(text))
                .findFirst()
                .orElseThrow();
    }
}
