package dev.myriarch.fleet.blueprint.entry;

import java.util.List;

/**
 * The statements of a mask that differ between its versions: those that select a record, and those
 * that find its values. {@link MaskStatements} writes the rest.
 */
sealed interface MaskSearch permits UnguardedMaskSearch, GuardedMaskSearch {
    /** Keys and values of one record. The time of {@code flatten} grows with their square. */
    int MAX_PIECES = 10_000;

    /** The replacement of a user's pattern. Its marker shows a key that has matched. */
    String OWN_MASK = '"' + MaskPatterns.MASK + "\\uFDD3\"";

    /**
     * The replacement that splits JSON into keys and values. Each follows a list with its
     * punctuation and, if it is a number, its original value. The patterns skip lists.
     */
    String PIECE = "\"[\\\"$1\\\",\\\"$3\\\"],\\\"$2$3\\\",\"";

    /**
     * @param pattern an expression of OTTL, which may contain templates
     * @param isActive a condition
     */
    record OwnPattern(String pattern, String isActive) {
        /**
         * @param list the template expression for a list of patterns
         */
        static OwnPattern anyOf(String list) {
            return new OwnPattern(
                    "[[ join \")|(?:\" %s | printf \"(?:%%s)\" | ottlQuote ]]".formatted(list),
                    "[[ if %s ]]true[[ else ]]false[[ end ]]".formatted(list));
        }
    }

    MaskPatterns patterns();

    /** Those that cover the resource and the scope of any signal. */
    List<MaskScope> outerScopes();

    /** They fill the cache for {@link #mayMatch}. */
    List<String> prepare(MaskScope scope);

    /** The condition under which a record is searched. */
    String mayMatch(MaskScope scope);

    /**
     * They turn the JSON in {@code text} into {@code masked}, or clear the cache if nothing is
     * masked.
     */
    List<String> search(MaskScope scope);

    /**
     * @param hash a statement that needs the key
     * @param isKeyEmpty a condition that stops the collector's start instead of being true
     */
    List<String> requireKey(MaskScope scope, String hash, String isKeyEmpty);
}
