package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Base64Url;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.remote.Access;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.platform.gen.view.AuthConfigInfoView;
import dev.myriarch.platform.gen.view.ProgramSessionView;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Signs in through the browser of the user: the web UI asks there, and sends the browser back to
 * this machine with a code. Only who has the verifier can use it, and that never leaves this
 * process but for the server.
 */
final class BrowserLogin {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final int LONGEST_REQUEST = 4096;
    private static final Pattern CODE =
            Pattern.compile("GET /\\?code=([A-Za-z0-9_-]{20,100}) HTTP/1\\.1\r\n");

    private final CliContext cli;

    BrowserLogin(CliContext cli) {
        this.cli = cli;
    }

    /**
     * The token of a session. Nobody is sent to a browser for a server that does not answer.
     *
     * @param access to the server, without a token
     */
    Secret token(Access access) {
        try (RestClient server = ServerOptions.open(cli, access)) {
            server.get(AuthConfigInfoView.GET_AUTH_CONFIG);
        }
        byte[] random = new byte[32];
        new SecureRandom().nextBytes(random);
        String verifier = Base64Url.encode(random);
        String challenge =
                Base64Url.encode(Sha256.digest(verifier.getBytes(StandardCharsets.US_ASCII)));
        String code;
        try (ServerSocket socket = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"))) {
            cli.err()
                    .println(
                            "open this address in a browser on this machine:\n%s/program?port=%d&challenge=%s"
                                    .formatted(
                                            access.server().toString().replaceAll("/+$", ""),
                                            socket.getLocalPort(),
                                            challenge));
            cli.err().flush();
            code = await(socket);
        } catch (SocketTimeoutException late) {
            throw CommandException.trouble(
                    "the browser sign-in timed out after %d minutes"
                            .formatted(PATIENCE.toMinutes()));
        } catch (IOException e) {
            throw CommandException.trouble("the browser cannot return to this program: " + e);
        }
        try (RestClient server = ServerOptions.open(cli, access)) {
            ProgramSessionView session =
                    server.post(
                            ProgramSessionView.PROGRAM_LOGIN,
                            Map.of(),
                            Value.ofTexts(Map.of("code", code, "verifier", verifier)));
            return new Secret(session.token());
        }
    }

    /** Browsers also ask for icons, and open connections that they do not use. */
    private static String await(ServerSocket socket) throws IOException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            long left = Duration.ofNanos(end - System.nanoTime()).toMillis();
            if (left <= 0) {
                throw new SocketTimeoutException();
            }
            socket.setSoTimeout((int) left);
            try (Socket browser = socket.accept()) {
                Optional<String> code = answer(browser);
                if (code.isPresent()) {
                    return code.get();
                }
            }
        }
    }

    private static Optional<String> answer(Socket browser) {
        try {
            browser.setSoTimeout(2000);
            byte[] start = new byte[LONGEST_REQUEST];
            int length = Math.max(0, browser.getInputStream().read(start));
            Matcher request =
                    CODE.matcher(new String(start, 0, length, StandardCharsets.ISO_8859_1));
            boolean found = request.lookingAt();
            String text =
                    found
                            ? "myrctl has what it needs. You can close this tab."
                            : "This is not the address that myrctl is waiting for.";
            browser.getOutputStream()
                    .write(
                            "HTTP/1.1 %s\r\nContent-Type: text/plain; charset=utf-8\r\nContent-Length: %d\r\nConnection: close\r\n\r\n%s"
                                    .formatted(
                                            found ? "200 OK" : "404 Not Found", text.length(), text)
                                    .getBytes(StandardCharsets.US_ASCII));
            return found ? Optional.of(request.group(1)) : Optional.empty();
        } catch (IOException gone) {
            return Optional.empty();
        }
    }
}
