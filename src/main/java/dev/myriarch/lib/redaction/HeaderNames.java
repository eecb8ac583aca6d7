package dev.myriarch.lib.redaction;

import java.util.List;
import java.util.Set;

/** Headers of requests, and the settings that hold them. */
final class HeaderNames {
    private static final Set<String> HARMLESS =
            Set.of(
                    "accept",
                    "acceptencoding",
                    "acceptlanguage",
                    "cachecontrol",
                    "connection",
                    "contentencoding",
                    "contentlength",
                    "contenttype",
                    "host",
                    "origin",
                    "referer",
                    "useragent",
                    // What headers are set with, and from.
                    "action",
                    "fromattribute",
                    "fromcontext");

    /** Settings that list names: which headers may come in, are kept, or are left out. */
    private static final List<String> LISTS_OF_NAMES =
            List.of("allow", "expos", "includ", "exclud", "ignor", "drop", "forward", "extract");

    /** Headers that select a tenant or describe the request, and grant no access. */
    private static final List<String> DESCRIPTIVE_ENDS =
            List.of(
                    "orgid",
                    "tenant",
                    "tenantid",
                    "dataset",
                    "protocol",
                    "version",
                    "format",
                    "encoding",
                    "compression",
                    "type",
                    "region",
                    "environment",
                    "source",
                    "name",
                    "namespace",
                    "index",
                    "stream",
                    "table",
                    "database",
                    "project",
                    "projectid");

    private HeaderNames() {}

    static boolean isDescriptive(String name) {
        return DESCRIPTIVE_ENDS.stream().anyMatch(SecretNames.normal(name)::endsWith);
    }

    static boolean isHarmless(String name) {
        return HARMLESS.contains(SecretNames.normal(name));
    }

    /** Whether headers with their values stand below {@code key}. */
    static boolean isSection(String key, boolean nested) {
        String name = SecretNames.normal(key);
        boolean one = nested && name.endsWith("header") && !name.equals("header");
        return (one || name.endsWith("headers"))
                && LISTS_OF_NAMES.stream().noneMatch(name::startsWith);
    }
}
