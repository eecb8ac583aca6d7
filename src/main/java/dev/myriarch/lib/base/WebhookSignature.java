package dev.myriarch.lib.base;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import javax.crypto.Mac;

/** Signs requests to others, so that they know who sends them and that they are new. */
public final class WebhookSignature {
    /** Names a request, the same at every attempt. */
    public static final String DELIVERY = "X-Myriarch-Delivery";

    public static final String TIMESTAMP = "X-Myriarch-Timestamp";
    public static final String SIGNATURE = "X-Myriarch-Signature";

    private WebhookSignature() {}

    /**
     * The value of {@link #SIGNATURE}, over the time, a dot and the body.
     *
     * @param timestamp as in its header
     */
    public static String of(Secret key, String timestamp, byte[] body) {
        Mac mac = HmacSha256.withKey(key.reveal().getBytes(StandardCharsets.UTF_8));
        mac.update((timestamp + ".").getBytes(StandardCharsets.UTF_8));
        return "sha256=" + HexFormat.of().formatHex(mac.doFinal(body));
    }
}
