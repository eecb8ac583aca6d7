package dev.myriarch.platform.auth.oidc;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads a user from the claims of a validated ID token and of the userinfo response. The ID token
 * wins where both have a claim. Pure.
 *
 * @param sources the ID token first
 */
record UserClaims(List<ProviderJson> sources, OidcSettings.Claims names) {
    private static final int MAX_EMAIL_LENGTH = 255;
    private static final int MAX_NAME_LENGTH = 200;

    /** Amazon Cognito and Entra ID send some Boolean claims as text. */
    private static final Set<Value> TRUE = Set.of(Value.of(true), Value.of("true"), Value.of("1"));

    /** The second is Entra ID's optional claim "email domain owner verified". */
    private static final List<String> VERIFICATION_CLAIMS = List.of("email_verified", "xms_edov");

    UserClaims {
        sources = List.copyOf(sources);
    }

    String subject() {
        return sources.getFirst().text("sub").orElseThrow();
    }

    /** Whether the userinfo endpoint could add something that decides about access. */
    boolean isIncomplete() {
        return (groupSource().isEmpty() && !hasGroupOverage())
                || text(names.email()).isEmpty()
                || (!names.trustEmail()
                        && sources.stream().allMatch(each -> verification(each).isEmpty()));
    }

    /**
     * @param userinfoFailure why the userinfo request failed; empty when it succeeded or was not
     *     needed
     */
    ProvedUser user(String issuer, String idToken, Optional<String> userinfoFailure) {
        Optional<ProvedUser.Email> email =
                text(names.email())
                        .filter(address -> address.length() <= MAX_EMAIL_LENGTH)
                        .map(address -> new ProvedUser.Email(address, isVerified(address)));
        String name =
                text(names.name())
                        .or(() -> text("preferred_username"))
                        .or(() -> email.map(ProvedUser.Email::address))
                        .orElse(subject());
        return new ProvedUser(
                issuer,
                subject(),
                Ellipsis.prefix(name, MAX_NAME_LENGTH),
                email,
                Set.copyOf(
                        groupSource()
                                .map(source -> source.texts(names.groups()))
                                .orElse(List.of())),
                groupSource().isEmpty() && hasGroupOverage(),
                userinfoFailure,
                idToken);
    }

    private Optional<String> text(String claim) {
        return sources.stream().flatMap(source -> source.text(claim).stream()).findFirst();
    }

    private Optional<ProviderJson> groupSource() {
        return sources.stream().filter(source -> source.at(names.groups()).isPresent()).findFirst();
    }

    private boolean hasGroupOverage() {
        ProviderJson idToken = sources.getFirst();
        return idToken.at("_claim_names." + names.groups()).isPresent()
                || idToken.isTrue("hasgroups");
    }

    /**
     * A verification claim is about the claim {@code email} beside it, whichever claim is
     * configured.
     */
    private boolean isVerified(String address) {
        return sources.stream()
                .filter(source ->
                        source.text("email").filter(address::equalsIgnoreCase).isPresent())
                .flatMap(source -> verification(source).stream())
                .findFirst()
                .orElse(names.trustEmail());
    }

    private static Optional<Boolean> verification(ProviderJson source) {
        return VERIFICATION_CLAIMS.stream()
                .flatMap(claim -> source.at(claim).stream())
                .findFirst()
                .map(TRUE::contains);
    }
}
