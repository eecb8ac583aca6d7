package dev.myriarch.platform.auth.api;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.auth.token.ApiToken;
import dev.myriarch.platform.auth.token.ApiTokenAdministration;
import dev.myriarch.platform.auth.token.ApiTokenUse;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.gen.ApiTokenDto;
import dev.myriarch.platform.gen.ApiTokenListDto;
import dev.myriarch.platform.gen.ApiTokenRequestDto;
import dev.myriarch.platform.gen.CreatedApiTokenDto;
import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** The tokens with which programs call the API. Thread-safe. */
public final class ApiTokenHandlers {
    private final ApiTokenAdministration tokens;

    public ApiTokenHandlers(ApiTokenAdministration tokens) {
        this.tokens = tokens;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.LIST_API_TOKENS, _ -> list(),
                Operation.CREATE_API_TOKEN, this::create,
                Operation.REVOKE_API_TOKEN, this::revoke);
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

    private ApiResponse revoke(ApiRequest request) {
        String id = request.path("id");
        if (!request.uuid("id")
                .map(token -> tokens.revoke(token, request.required(Principal.class)))
                .orElse(false)) {
            throw new MyriarchException(ErrorCode.NOT_FOUND, "there is no API token " + id);
        }
        return ApiResponse.noContent();
    }

    private static ApiTokenDto body(ApiTokenUse use) {
        ApiToken token = use.token();
        return new ApiTokenDto(
                token.id().toString(),
                token.name(),
                token.prefix(),
                token.role().text(),
                FleetScopes.body(token.rights().fleets()),
                token.createdBy(),
                token.createdAt(),
                token.expiresAt(),
                use.lastUsedAt(),
                token.revokedAt());
    }
}
