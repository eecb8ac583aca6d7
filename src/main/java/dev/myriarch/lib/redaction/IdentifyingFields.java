package dev.myriarch.lib.redaction;

import java.util.regex.Pattern;

/**
 * The fields of responses and signed reports that identify an object, a person or a time. A
 * committer can declare any text a secret, and must not be able to hide these that way.
 */
final class IdentifyingFields {
    private static final Pattern OF_PEOPLE =
            Pattern.compile(
                    "author|actor(?:Id|Name)?"
                            + "|(?:accepted|acknowledged|approved|created|extended|pinned|selected)By(?:Name)?");

    /** Not every {@code …Id}: a parameter or an attribute can be called {@code clientId}. */
    private static final Pattern OF_OBJECTS =
            Pattern.compile(
                    "id|sha|sha256|hash|revision|commit|time|(?:from|to)Ref|next\\w*"
                            + "|(?:agent|exampleAgent|rollout|target|user)Id"
                            + "|\\w+(?:Hash|Revision|Commit|At)");

    /** A UUID, a hash or a timestamp. */
    private static final Pattern GENERATED = Pattern.compile("[0-9a-f-]++|[\\d-]{10}T[\\d:.]++Z");

    private IdentifyingFields() {}

    static boolean contain(String field, String value) {
        return OF_PEOPLE.matcher(field).matches()
                || (OF_OBJECTS.matcher(field).matches() && GENERATED.matcher(value).matches());
    }
}
