package dev.myriarch.platform.auth.api;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.auth.token.ApiToken;
import dev.myriarch.platform.auth.token.ApiTokenAdministration;
import dev.myriarch.platform.auth.token.ApiTokenUse;
import dev.myriarch.platform.auth.token.TokenDependents;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.gen.ApiTokenDto;
import dev.myriarch.platform.gen.ApiTokenListDto;
import dev.myriarch.platform.gen.ApiTokenRequestDto;
import dev.myriarch.platform.gen.CreatedApiTokenDto;
import dev.myriarch.platform.gen.DependentEnrollmentTokenDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import dev.myriarch.platform.gen.TokenChangesDto;
import dev.myriarch.platform.gen.TokenRevocationDto;
import dev.myriarch.platform.gen.TokenRevocationRequestDto;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/** The tokens with which programs call the API. Thread-safe. */
public final class ApiTokenHandlers {
    private static final int MAX_LISTED = 1000;

    private final ApiTokenAdministration tokens;

    public ApiTokenHandlers(ApiTokenAdministration tokens) {
        this.tokens = tokens;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.LIST_API_TOKENS,
                _ -> list(),
                Operation.CREATE_API_TOKEN,
                this::create,
                Operation.PREVIEW_TOKEN_REVOCATION,
                this::preview,
                Operation.APPLY_TOKEN_REVOCATION,
                this::revoke,
                Operation.REVOKE_API_TOKEN,
                this::delete);
    }

    private ApiResponse list() {
        return ApiResponse.json(
                new ApiTokenListDto(tokens.list().stream().map(ApiTokenHandlers::body).toList())
                        .toValue());
    }

    private ApiResponse create(ApiRequest request) throws IOException {
        ApiTokenRequestDto wanted = ApiTokenRequestDto.read(request.json());
        try {
            ApiTokenAdministration.Created created =
                    tokens.create(
                            new ApiTokenAdministration.Wish(
                                    wanted.name(),
                                    new Rights(
                                            Role.of(wanted.role()).orElseThrow(),
                                            wanted.fleets()
                                                    .map(FleetScopes::read)
                                                    .orElse(FleetScope.EVERYTHING)),
                                    wanted.expiresAt()),
                            request.required(Principal.class));
            ApiTokenUse unused = new ApiTokenUse(created.token(), Optional.empty());
            return ApiResponse.json(
                    201, new CreatedApiTokenDto(body(unused), created.text()).toValue());
        } catch (IllegalArgumentException refused) {
            throw new MyriarchException(
                    ErrorCode.VALIDATION_FAILED, String.valueOf(refused.getMessage()), refused);
        }
    }

    private ApiResponse preview(ApiRequest request) {
        boolean keep = request.required(Query.class).texts("keepEnrollmentTokens").contains("true");
        return revocation(request, id -> tokens.preview(id, keep));
    }

    private ApiResponse revoke(ApiRequest request) throws IOException {
        boolean keep =
                TokenRevocationRequestDto.read(request.json()).keepEnrollmentTokens().orElse(false);
        return revocation(
                request, id -> tokens.revoke(id, keep, request.required(Principal.class)));
    }

    private ApiResponse delete(ApiRequest request) {
        return request.uuid("id")
                .flatMap(id -> tokens.revoke(id, false, request.required(Principal.class)))
                .map(_ -> ApiResponse.noContent())
                .orElseThrow(() -> notFound(request));
    }

    private static ApiResponse revocation(
            ApiRequest request, Function<UUID, Optional<TokenDependents>> action) {
        UUID id = request.uuid("id").orElseThrow(() -> notFound(request));
        TokenDependents found = action.apply(id).orElseThrow(() -> notFound(request));
        List<String> names =
                found.apiTokens().stream()
                        .filter(each -> !each.id().equals(id))
                        .map(ApiToken::name)
                        .toList();
        return ApiResponse.json(
                new TokenRevocationDto(
                                names.stream().limit(MAX_LISTED).toList(),
                                found.enrollmentTokens().stream()
                                        .limit(MAX_LISTED)
                                        .map(ApiTokenHandlers::dependent)
                                        .toList(),
                                found.changes().stream()
                                        .limit(MAX_LISTED)
                                        .map(ApiTokenHandlers::changes)
                                        .toList(),
                                Stream.of(names, found.enrollmentTokens(), found.changes())
                                        .anyMatch(list -> list.size() > MAX_LISTED))
                        .toValue());
    }

    private static DependentEnrollmentTokenDto dependent(TokenDependents.Enrollment enrollment) {
        TokenDependents.Use use = enrollment.use();
        return DependentEnrollmentTokenDto.withId(use.token().id().toString())
                .name(use.token().name())
                .fleet(use.token().settings().fleet())
                .effect(enrollment.effect().name().toLowerCase(Locale.ROOT))
                .hostCredentials(use.hostCredentials())
                .sharingAgents(use.sharingAgents());
    }

    private static TokenChangesDto changes(TokenDependents.Change change) {
        return new TokenChangesDto(
                change.actor(), change.action(), change.count(), change.lastAt());
    }

    private static MyriarchException notFound(ApiRequest request) {
        return new MyriarchException(
                ErrorCode.NOT_FOUND, "there is no API token " + request.path("id"));
    }

    private static ApiTokenDto body(ApiTokenUse use) {
        ApiToken token = use.token();
        return ApiTokenDto.withId(token.id().toString())
                .name(token.name())
                .displayPrefix(token.prefix())
                .role(token.role().text())
                .fleets(FleetScopes.body(token.rights().fleets()))
                .createdBy(token.createdBy())
                .createdAt(token.createdAt())
                .expiresAt(token.expiresAt())
                .lastUsedAt(use.lastUsedAt())
                .revokedAt(token.revokedAt());
    }
}
