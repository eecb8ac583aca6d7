package dev.myriarch.platform.auth.api;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.auth.token.EnrollmentToken;
import dev.myriarch.platform.auth.token.EnrollmentTokenRequest;
import dev.myriarch.platform.auth.token.EnrollmentTokenUse;
import dev.myriarch.platform.auth.token.EnrollmentTokens;
import dev.myriarch.platform.auth.token.FleetLimit;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.CreatedEnrollmentTokenDto;
import dev.myriarch.platform.gen.EnrollmentTokenChangeDto;
import dev.myriarch.platform.gen.EnrollmentTokenDto;
import dev.myriarch.platform.gen.EnrollmentTokenListDto;
import dev.myriarch.platform.gen.EnrollmentTokenRequestDto;
import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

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
                Operation.UPDATE_ENROLLMENT_TOKEN, this::update,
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
                            wanted.fleet().flatMap(FleetLimit::parse),
                            wanted.replaces().flatMap(text -> tokenId("replaces", text)),
                            actor(request));
        } catch (IllegalArgumentException refused) {
            throw new MyriarchException(
                    ErrorCode.VALIDATION_FAILED, String.valueOf(refused.getMessage()), refused);
        }
        EnrollmentTokenUse unused =
                new EnrollmentTokenUse(created.token(), 0, 0, 0, Optional.empty(), false, false);
        return ApiResponse.json(
                201, new CreatedEnrollmentTokenDto(body(unused), created.text()).toValue());
    }

    private ApiResponse update(ApiRequest request) throws IOException {
        EnrollmentTokenChangeDto change = EnrollmentTokenChangeDto.read(request.json());
        UUID id =
                request.uuid("id")
                        .orElseThrow(() ->
                                new MyriarchException(
                                        ErrorCode.NOT_FOUND,
                                        "there is no enrollment token " + request.path("id")));
        EnrollmentTokenUse updated =
                tokens.update(
                        id,
                        old ->
                                new EnrollmentToken.Settings(
                                        change.fleet().map(FleetLimit::parse).orElse(old.fleet()),
                                        change.successor()
                                                .map(text -> tokenId("successor", text))
                                                .orElse(old.successor())),
                        actor(request));
        if (change.expire().orElse(false)) {
            updated = tokens.expire(id, actor(request));
        }
        return ApiResponse.json(body(updated).toValue());
    }

    /** An empty text names no token. */
    private static Optional<UUID> tokenId(String field, String text) {
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(UUID.fromString(text));
        } catch (IllegalArgumentException e) {
            throw new MyriarchException(
                    ErrorCode.VALIDATION_FAILED,
                    field + " must be the ID of an enrollment token",
                    e);
        }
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
        return EnrollmentTokenDto.withId(token.id().toString())
                .name(token.name())
                .displayPrefix(token.prefix())
                .labels(token.labels())
                .multiplex(token.multiplex())
                .createdBy(token.createdBy())
                .createdAt(token.createdAt())
                .expiresAt(token.expiresAt())
                .lastUsedAt(use.lastUsedAt())
                .revokedAt(token.revokedAt())
                .useCount(use.useCount())
                .agents(use.agents())
                .hostCredentials(Optional.of(use.hostCredentials()))
                .fleet(token.settings().fleet())
                .successor(token.settings().successor().map(UUID::toString))
                .awaitsAdmission(Optional.of(use.awaitsAdmission()))
                .creatorRevoked(Optional.of(use.creatorRevoked()));
    }
}
