package dev.myriarch.delivery.catalogue.backends;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** A bucket of an S3 server on loopback. curl signs the requests. */
record S3Bucket(String endpoint, String name) {
    static final String REGION = "us-east-1";
    static final String ACCESS_KEY = "test-access-key";
    static final String SECRET_KEY = "test-secret-key";

    private static final Pattern KEY = Pattern.compile("<Key>([^<]+)</Key>");

    void create() {
        request("PUT", "/" + name);
    }

    /** Throws until the server is up. */
    byte[] listBuckets() {
        return request("GET", "/");
    }

    List<String> keys() {
        String listing = new String(request("GET", "/" + name), StandardCharsets.UTF_8);
        return KEY.matcher(listing).results().map(match -> match.group(1)).toList();
    }

    /** The OTLP requests in the objects of one signal below a prefix. */
    List<Value> read(String prefix, String signal) {
        return keys().stream()
                .filter(key -> key.startsWith(prefix + "/") && key.contains("/" + signal + "_"))
                .map(this::object)
                .toList();
    }

    private Value object(String key) {
        byte[] compressed = request("GET", "/" + name + "/" + key.replace("=", "%3D"));
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
            return Json.read(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private byte[] request(String method, String path) {
        List<String> command =
                List.of(
                        "curl",
                        "-qsS",
                        "--fail-with-body",
                        "--max-time",
                        "60",
                        "--noproxy",
                        "*",
                        "--aws-sigv4",
                        "aws:amz:" + REGION + ":s3",
                        "--user",
                        ACCESS_KEY + ":" + SECRET_KEY,
                        "--header",
                        "x-amz-content-sha256: UNSIGNED-PAYLOAD",
                        "--header",
                        "Accept-Encoding: gzip",
                        "--request",
                        method,
                        endpoint + path);
        try {
            Process curl = new ProcessBuilder(command).redirectErrorStream(true).start();
            byte[] output = curl.getInputStream().readAllBytes();
            if (curl.onExit().join().exitValue() != 0) {
                throw new IOException(path + ": " + new String(output, StandardCharsets.UTF_8));
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
