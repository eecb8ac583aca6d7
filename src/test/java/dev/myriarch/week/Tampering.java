package dev.myriarch.week;

import java.util.List;

/** Makes a correct server look faulty, by changing what passes between it and the week. */
interface Tampering {
    Tampering NONE = new Tampering() {};

    /** A file of a commit as the server reads it. The week's model keeps the original. */
    default String file(String content) {
        return content;
    }

    /** A response of the API as the week reads it. */
    default String response(String json) {
        return json;
    }

    /** The arguments that {@code myrctl} gets. */
    default List<String> command(List<String> arguments) {
        return arguments;
    }
}
