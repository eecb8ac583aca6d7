package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.yaml.YamlSite;

/** Why the batch processors of a blueprint stay. The message names the file. */
public final class BatchRefusal extends RuntimeException {
    BatchRefusal(String message) {
        super(message);
    }

    BatchRefusal(YamlSite site, String reason) {
        this("%s (%s)".formatted(reason, site));
    }
}
