package dev.myriarch.delivery.install.api;

import dev.myriarch.delivery.install.CommandRequest;
import dev.myriarch.delivery.install.CommandRequest.Variant;
import dev.myriarch.delivery.install.HostOptions;
import dev.myriarch.delivery.install.InstallCommands;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.gen.InstallCommandBundleDto;
import dev.myriarch.platform.gen.InstallCommandDto;
import dev.myriarch.platform.gen.InstallCommandsDto;
import dev.myriarch.platform.gen.InstallCommandsRequestDto;
import dev.myriarch.platform.gen.InstallTokenFilesDto;
import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The commands that people copy to new hosts. Thread-safe. */
public final class CommandHandler {
    private final InstallCommands commands;

    public CommandHandler(InstallCommands commands) {
        this.commands = commands;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.RENDER_INSTALL_COMMANDS,
                InstallErrorResponses.answered(this::render),
                Operation.GET_INSTALL_BOOTSTRAP,
                _ -> ApiResponse.text("text/plain; charset=utf-8", commands.linuxBootstrap()));
    }

    private ApiResponse render(ApiRequest request) throws IOException {
        InstallCommandsRequestDto body = InstallCommandsRequestDto.read(request.json());
        Map<String, String> tokenFiles = new HashMap<>();
        body.tokenFiles()
                .flatMap(InstallTokenFilesDto::linux)
                .ifPresent(path -> tokenFiles.put("linux", path));
        body.tokenFiles()
                .flatMap(InstallTokenFilesDto::windows)
                .ifPresent(path -> tokenFiles.put("windows", path));
        InstallCommands.Rendered rendered =
                commands.render(
                        new CommandRequest.Raw(
                                body.variant().orElse(Variant.TOKEN_INLINE.text()),
                                body.platforms().orElse(List.of()),
                                body.attributes().orElse(Map.of()),
                                body.fleet(),
                                body.collectorVersion(),
                                tokenFiles,
                                body.deleteTokenFile().orElse(false),
                                new HostOptions(
                                        body.allow().orElse(List.of()),
                                        body.caFile(),
                                        body.clientCertFile(),
                                        body.clientKeyFile(),
                                        body.proxyUrl(),
                                        body.oneLine().orElse(false))));
        return ApiResponse.json(body(rendered).toValue());
    }

    private static InstallCommandsDto body(InstallCommands.Rendered rendered) {
        Variant variant = rendered.request().variant();
        return InstallCommandsDto.withVariant(variant.text())
                .server(rendered.server())
                .version(rendered.version().toString())
                .insecure(variant == Variant.LAB)
                .tokenPlaceholder(rendered.placeholder())
                .commands(
                        rendered.commands().stream()
                                .map(command -> body(command, rendered.request()))
                                .toList());
    }

    private static InstallCommandDto body(InstallCommands.Command command, CommandRequest request) {
        String os = command.bundle().platform().os();
        return new InstallCommandDto(
                command.bundle().platform().toString(),
                command.bundle().platform().isWindows() ? "powershell" : "bash",
                command.text(),
                new InstallCommandBundleDto(
                        command.bundle().toString(),
                        command.content().sha256(),
                        command.content().bytes()),
                Optional.ofNullable(request.tokenFiles().get(os))
                        .filter(_ -> request.variant() == Variant.TOKEN_FILE));
    }
}
