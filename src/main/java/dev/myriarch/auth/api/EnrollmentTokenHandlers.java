package dev.myriarch.auth.api;

import dev.myriarch.auth.EnrollmentToken;
import dev.myriarch.auth.EnrollmentTokenRequest;
import dev.myriarch.auth.EnrollmentTokenUse;
import dev.myriarch.auth.EnrollmentTokens;
import dev.myriarch.auth.Principal;
import dev.myriarch.base.ErrorCode;
import dev.myriarch.base.MyriarchException;
import dev.myriarch.gen.CreatedEnrollmentTokenDto;
import dev.myriarch.gen.EnrollmentTokenDto;
import dev.myriarch.gen.EnrollmentTokenListDto;
import dev.myriarch.gen.EnrollmentTokenRequestDto;
import dev.myriarch.gen.Operation;
import dev.myriarch.http.ApiHandler;
import dev.myriarch.http.ApiRequest;
import dev.myriarch.http.ApiResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** The tokens with which agents connect. Thread-safe. */
public final class EnrollmentTokenHandlers {
    private final EnrollmentTokens tokens;

    public EnrollmentTokenHandlers(EnrollmentTokens tokens) {
        this.tokens = tokens;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.LIST_ENROLLMENT_TOKENS, _ -> list(),
                Operation.CREATE_ENROLLMENT_TOKEN, this::create,
                Operation.REVOKE_ENROLLMENT_TOKEN, this::revoke);
    }

    private ApiResponse list() {
        return ApiResponse.json(
                new EnrollmentTokenListDto(
                                tokens.list().stream().map(EnrollmentTokenHandlers::body).toList())
                        .toValue());
    }

    private ApiResponse create(ApiRequest request) throws IOException {
        EnrollmentTokenRequestDto wanted = EnrollmentTokenRequestDto.read(request.json());
        EnrollmentTokens.Created created;
        try {
            created =
                    tokens.create(
                            new EnrollmentTokenRequest(
                                    wanted.name(),
                                    wanted.labels().orElse(Map.of()),
                                    wanted.multiplex().orElse(false),
                                    wanted.expiresAt()),
                            actor(request));
        } catch (IllegalArgumentException refused) {
            throw new MyriarchException(
                    ErrorCode.VALIDATION_FAILED, String.valueOf(refused.getMessage()), refused);
        }
        EnrollmentTokenUse unused = new EnrollmentTokenUse(created.token(), 0, 0, Optional.empty());
        return ApiResponse.json(
                201, new CreatedEnrollmentTokenDto(body(unused), created.text()).toValue());
    }

    private ApiResponse revoke(ApiRequest request) {
        String id = request.path("id");
        if (!request.uuid("id")
                .flatMap(token -> tokens.revoke(token, actor(request)))
                .isPresent()) {
            throw new MyriarchException(ErrorCode.NOT_FOUND, "there is no enrollment token " + id);
        }
        return ApiResponse.noContent();
    }

    private static String actor(ApiRequest request) {
        return request.required(Principal.class).reference();
    }

    private static EnrollmentTokenDto body(EnrollmentTokenUse use) {
        EnrollmentToken token = use.token();
        return new EnrollmentTokenDto(
                token.id().toString(),
                token.name(),
                token.prefix(),
                token.labels(),
                token.multiplex(),
                token.createdBy(),
                token.createdAt(),
                token.expiresAt(),
                use.lastUsedAt(),
                token.revokedAt(),
                use.useCount(),
                use.agents());
    }
}
