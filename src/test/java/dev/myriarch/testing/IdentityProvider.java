package dev.myriarch.testing;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The identity provider of {@code src/test/node/oidc-provider.mjs}, a real one. Everybody may sign
 * in; {@code alice+ops+dev} is in the groups ops and dev. {@code MYRIARCH_TEST_ISSUER} names
 * another one that runs already.
 */
public final class IdentityProvider implements AutoCloseable {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Pattern FORM = Pattern.compile("<form[^>]* action=\"([^\"]+)\"");
    private static final Pattern PROMPT = Pattern.compile("name=\"prompt\" value=\"([a-z]+)\"");

    private final Map<String, String> environment;
    private final URI issuer;
    private Optional<ProcessUnderTest> process;

    private IdentityProvider(
            Optional<ProcessUnderTest> process, Map<String, String> environment, URI issuer) {
        this.process = process;
        this.environment = Map.copyOf(environment);
        this.issuer = issuer;
    }

    /**
     * @param environment see the script
     */
    public static IdentityProvider start(Class<?> test, Map<String, String> environment) {
        String other = System.getenv("MYRIARCH_TEST_ISSUER");
        if (other != null) {
            return new IdentityProvider(Optional.empty(), Map.of(), URI.create(other));
        }
        NodePackages.install(test);
        ProcessUnderTest process = NodePackages.run("oidc-provider.mjs", environment);
        return new IdentityProvider(
                Optional.of(process), environment, URI.create(process.awaitLine("issuer: ", SOON)));
    }

    /** Ends it as a crash does. */
    public void kill() {
        close();
    }

    /** Starts it again at the same address; it has forgotten who was signed in. */
    public void comeBack() {
        Map<String, String> same = new TreeMap<>(environment);
        same.put("PORT", Integer.toString(issuer.getPort()));
        ProcessUnderTest next = NodePackages.run("oidc-provider.mjs", same);
        process = Optional.of(next);
        next.awaitLine("issuer: ", SOON);
    }

    /** Whether it is the one of the script, and not that of {@code scripts/tools/keycloak}. */
    public boolean isOwn() {
        return process.isPresent();
    }

    public URI issuer() {
        return issuer;
    }

    /** A browser of its own. */
    public Browser browser() {
        return new Browser(
                HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NEVER).build());
    }

    @Override
    public void close() {
        process.ifPresent(ProcessUnderTest::close);
    }

    /** Keeps cookies, follows redirects, and fills in the forms of the provider. */
    public final class Browser implements AutoCloseable {
        private final HttpClient client;

        /**
         * By name alone. The cookies of the JDK are not for this: they keep secure ones back on
         * plain HTTP, which browsers send to their own machine.
         */
        private final Map<String, String> cookies = new TreeMap<>();

        private Browser(HttpClient client) {
            this.client = client;
        }

        /** Opens an address, signs in at the provider, and says where that ends. */
        public URI signIn(URI start, String user) throws IOException, InterruptedException {
            URI address = start;
            HttpResponse<String> page = send(HttpRequest.newBuilder(address));
            for (int steps = 0; steps < 20; steps++) {
                if (page.statusCode() / 100 == 3) {
                    address = address.resolve(page.headers().firstValue("Location").orElseThrow());
                    if (!isHere(address)) {
                        return address;
                    }
                    page = send(HttpRequest.newBuilder(address));
                } else {
                    address = formOf(page, address);
                    page = send(form(address, page.body(), user));
                }
            }
            throw new AssertionError("no end of redirects, last " + address);
        }

        private boolean isHere(URI address) {
            return address.getAuthority().equals(issuer.getAuthority());
        }

        private static URI formOf(HttpResponse<String> page, URI address) {
            Matcher form = FORM.matcher(page.body());
            if (page.statusCode() != 200 || !form.find()) {
                throw new AssertionError(
                        "%s answers %d: %s".formatted(address, page.statusCode(), page.body()));
            }
            return address.resolve(form.group(1).replace("&amp;", "&"));
        }

        private static HttpRequest.Builder form(URI address, String page, String user) {
            Matcher prompt = PROMPT.matcher(page);
            String asked = prompt.find() ? prompt.group(1) : "";
            return HttpRequest.newBuilder(address)
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(
                            HttpRequest.BodyPublishers.ofString(
                                    "prompt=%s&login=%2$s&username=%2$s&password=any"
                                            .formatted(
                                                    asked,
                                                    URLEncoder.encode(
                                                            user, StandardCharsets.UTF_8))));
        }

        public HttpResponse<String> send(HttpRequest.Builder request)
                throws IOException, InterruptedException {
            String sent =
                    cookies.entrySet().stream()
                            .map(cookie -> cookie.getKey() + "=" + cookie.getValue())
                            .collect(Collectors.joining("; "));
            HttpResponse<String> answer =
                    client.send(
                            request.timeout(SOON).setHeader("Cookie", sent).build(),
                            HttpResponse.BodyHandlers.ofString());
            answer.headers().allValues("Set-Cookie").forEach(this::keep);
            return answer;
        }

        private void keep(String cookie) {
            String pair = cookie.substring(0, (cookie + ";").indexOf(';'));
            int equals = pair.indexOf('=');
            if (equals == pair.length() - 1 || cookie.contains("Max-Age=0")) {
                cookies.remove(pair.substring(0, equals));
            } else {
                cookies.put(pair.substring(0, equals), pair.substring(equals + 1));
            }
        }

        @Override
        public void close() {
            client.shutdownNow();
        }
    }
}
