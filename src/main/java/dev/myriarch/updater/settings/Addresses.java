package dev.myriarch.updater.settings;

import dev.myriarch.lib.settings.Section;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads addresses that are written in settings. */
final class Addresses {
    private Addresses() {}

    /** An address with a host and nothing that could carry a secret; an empty text is one too. */
    static Optional<URI> parse(String text, String... schemes) {
        try {
            URI uri = new URI(text);
            boolean plain =
                    uri.getScheme() != null
                            && List.of(schemes).contains(uri.getScheme().toLowerCase(Locale.ROOT))
                            && uri.getHost() != null
                            && uri.getRawUserInfo() == null
                            && uri.getRawQuery() == null
                            && uri.getRawFragment() == null;
            return Optional.of(uri).filter(_ -> plain || text.isEmpty());
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    static Optional<URI> optional(Section section, String key, String... schemes) {
        URI uri =
                section.parsed(
                        key,
                        "",
                        text -> parse(text, schemes),
                        "must be a URL starting with %s://, without credentials, query or fragment"
                                .formatted(String.join(":// or ", schemes)));
        return Optional.of(uri).filter(each -> each.getHost() != null);
    }
}
