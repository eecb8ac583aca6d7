package dev.myriarch.fleet.gitops.git;

import dev.myriarch.lib.outbound.HttpStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import org.eclipse.jgit.transport.http.HttpConnection;
import org.jspecify.annotations.Nullable;

/**
 * One request of JGit: it is sent when something of the answer is asked for. Whatever would loosen
 * the checks of the connection is ignored. Confined to one thread.
 */
final class GitHttpConnection implements HttpConnection {
    private final URL url;
    private final GitHttp access;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /** What a fetch asks for is a few kilobytes. */
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();

    private String method = "GET";
    private @Nullable HttpStream answer;

    GitHttpConnection(URL url, GitHttp access) {
        this.url = url;
        this.access = access;
    }

    private HttpStream answer() throws IOException {
        HttpStream known = answer;
        if (known != null) {
            return known;
        }
        try {
            HttpStream sent =
                    access.send(method, new URI(url.toString()), headers, body.toByteArray());
            answer = sent;
            return sent;
        } catch (URISyntaxException e) {
            throw new IOException("the Git server redirects to an invalid URL", e);
        }
    }

    @Override
    public int getResponseCode() throws IOException {
        return answer().status();
    }

    @Override
    public URL getURL() {
        return url;
    }

    /** No text of the peer reaches people. */
    @Override
    public String getResponseMessage() {
        return "";
    }

    @Override
    public Map<String, List<String>> getHeaderFields() {
        HttpStream known = answer;
        return known == null ? Map.of() : known.headers();
    }

    /** What is compressed may have any size when it is read. */
    @Override
    public void setRequestProperty(String key, String value) {
        if (!key.equalsIgnoreCase("Accept-Encoding")) {
            headers.put(key, value);
        }
    }

    @Override
    public void setRequestMethod(String newMethod) {
        method = newMethod;
    }

    @Override
    public void setUseCaches(boolean useCaches) {
        // There is none.
    }

    /** The whole fetch has a deadline. */
    @Override
    public void setConnectTimeout(int timeout) {}

    @Override
    public void setReadTimeout(int timeout) {}

    @Override
    public @Nullable String getContentType() {
        return getHeaderField("Content-Type");
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return access.body(answer(), body.toByteArray());
    }

    @Override
    public @Nullable String getHeaderField(String name) {
        HttpStream known = answer;
        return known == null || name.equalsIgnoreCase("Content-Encoding")
                ? null
                : known.header(name).orElse(null);
    }

    @Override
    public List<String> getHeaderFields(String name) {
        return getHeaderFields().entrySet().stream()
                .filter(entry -> entry.getKey().equalsIgnoreCase(name))
                .flatMap(entry -> entry.getValue().stream())
                .toList();
    }

    @Override
    public int getContentLength() {
        String length = getHeaderField("Content-Length");
        return length != null && length.matches("[0-9]{1,9}") ? Integer.parseInt(length) : -1;
    }

    /** JGit follows by itself, each time with a new connection of this kind. */
    @Override
    public void setInstanceFollowRedirects(boolean follow) {}

    @Override
    public void setDoOutput(boolean doOutput) {}

    @Override
    public void setFixedLengthStreamingMode(int length) {}

    @Override
    public OutputStream getOutputStream() {
        return body;
    }

    @Override
    public void setChunkedStreamingMode(int chunk) {}

    @Override
    public String getRequestMethod() {
        return method;
    }

    @Override
    public boolean usingProxy() {
        return false;
    }

    @Override
    public void connect() throws IOException {
        answer();
    }

    @Override
    public void configure(
            KeyManager @Nullable [] keys,
            TrustManager @Nullable [] trust,
            @Nullable SecureRandom random) {
        // The policy trusts whom the settings name.
    }

    @Override
    public void setHostnameVerifier(HostnameVerifier verifier) {
        // Names are always checked.
    }
}
