package dev.myriarch.lib.http.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.testing.SavedFiles;
import dev.myriarch.testing.Seeds;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/** Keys and certificates in the formats that openssl writes. */
class KeyFormatsTest {
    @TempDir static Path folder;

    @BeforeAll
    static void issue() throws Exception {
        String ec = " -newkey ec -pkeyopt ec_paramgen_curve:";
        certificate("root", ec + "prime256v1");
        certificate("middle", ec + "prime256v1 -CA root.crt -CAkey root.key");
        String issuer = " -CA middle.crt -CAkey middle.key";
        certificate("rsa", " -newkey rsa:2048" + issuer);
        certificate("p256", ec + "prime256v1" + issuer);
        certificate("p521", ec + "secp521r1" + issuer);
    }

    private static void certificate(String name, String options) throws Exception {
        openssl("req -x509 -nodes -subj /CN=%1$s -keyout %1$s.key%2$s".formatted(name, options));
        Files.move(folder.resolve("out"), folder.resolve(name + ".crt"));
    }

    private static PemFile openssl(String arguments) throws Exception {
        Process process =
                new ProcessBuilder(("openssl " + arguments + " -out out").split(" "))
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return file("out");
    }

    private static PemFile file(String name) {
        return PemFile.read(folder.resolve(name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsa", "p256", "p521"})
    void keyIsReadAsPkcs8AndInItsTraditionalFormat(String name) throws Exception {
        String traditional = name.equals("rsa") ? "rsa -traditional" : "ec";
        for (String format : List.of(traditional, traditional + " -text", "pkey", "pkey -text")) {
            String key = text(openssl(format + " -in " + name + ".key"));
            assertReadFromOneFile(name, key);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " -noout"})
    void sec1KeyIsReadWithAndWithoutItsParametersBlock(String option) throws Exception {
        String key = text(openssl("ecparam -genkey -name prime256v1" + option));
        Files.writeString(folder.resolve("sec1.key"), key);
        openssl("req -x509 -subj /CN=sec1 -key sec1.key");
        Files.copy(
                folder.resolve("out"),
                folder.resolve("sec1.crt"),
                StandardCopyOption.REPLACE_EXISTING);

        assertThat(key.contains("BEGIN EC PARAMETERS")).isEqualTo(option.isEmpty());
        assertReadFromOneFile("sec1", key);
    }

    @Test
    void sec1KeyIsReadWithoutItsPublicKey() throws Exception {
        assertReadFromOneFile("p256", text(openssl("ec -no_public -in p256.key")));
    }

    /** With its certificate and other text, as editors, shells and variables keep it. */
    private static void assertReadFromOneFile(String name, String key) throws Exception {
        String all = "subject=x\n" + text(file(name + ".crt")) + "# Köln\n" + key + "end\n";
        for (String text :
                List.of(all, all.replace("\n", "\r\n"), all.indent(4), all.replace('\n', ' '))) {
            PemFile both = PemFile.of(Path.of("all.pem"), text.getBytes(StandardCharsets.UTF_8));
            assertThat(CertifiedKey.of(both, both).chain()).hasSize(1);
        }
    }

    private static String text(PemFile file) {
        return new String(file.bytes(), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({
        "rsa, rsa -traditional",
        "p256, ec",
        "p256, pkcs8 -topk8 -nocrypt",
        "rsa, pkcs8 -topk8 -passout pass:secret"
    })
    void derKeyIsNamedWithTheCommandThatConvertsIt(String name, String format) throws Exception {
        PemFile key = openssl(format + " -outform DER -in " + name + ".key");
        assertThatThrownBy(key::privateKey)
                .hasMessageContaining("convert DER with: openssl pkey -in");

        Files.write(folder.resolve("old"), key.bytes());
        PemFile converted = openssl("pkey -passin pass:secret -in old");
        assertThat(CertifiedKey.of(file(name + ".crt"), converted).chain()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsa -traditional -in rsa.key", "ec -in p256.key", "pkey -in p256.key"})
    void errorForDamagedKeyNamesTheFileAndQuotesNothing(String format) throws Exception {
        List<String> lines = text(openssl(format)).lines().toList();
        for (int lost = 1; lost < lines.size() - 1; lost++) {
            List<String> rest = new ArrayList<>(lines);
            rest.remove(lost);
            byte[] damaged = String.join("\n", rest).getBytes(StandardCharsets.UTF_8);

            assertThatThrownBy(PemFile.of(Path.of("tls.key"), damaged)::privateKey)
                    .hasMessageMatching(
                            "tls.key: (the|a) key is damaged[^;]*; (write it as|use an) .*")
                    .cause()
                    .hasNoCause();
        }
    }

    @Test
    void certificatesAndPkcs8KeysAreReadWithoutBouncyCastle() throws Exception {
        URL[] classPath =
                Stream.of(PemFile.class, YamlUnicodeReader.class)
                        .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                        .toArray(URL[]::new);
        try (URLClassLoader loader =
                new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())) {
            Method read = loader.loadClass(PemFile.class.getName()).getMethod("read", Path.class);
            Object certificate = read.invoke(null, folder.resolve("p256.crt"));
            Object key = read.invoke(null, folder.resolve("p256.key"));

            assertThat(certificate.getClass().getMethod("certificates").invoke(certificate))
                    .isEqualTo(file("p256.crt").certificates());
            assertThat(key.getClass().getMethod("privateKey").invoke(key))
                    .isEqualTo(file("p256.key").privateKey());
        }
    }

    @Test
    void commentsMayBeInLatin1ButUtf16NeedsItsByteOrderMark() throws Exception {
        String text = "# Köln\n" + Files.readString(folder.resolve("rsa.crt"));
        Path name = Path.of("ca.pem");

        assertThat(PemFile.of(name, text.getBytes(StandardCharsets.ISO_8859_1)).certificates())
                .isEqualTo(file("rsa.crt").certificates());
        assertThatThrownBy(PemFile.of(name, text.getBytes(StandardCharsets.UTF_16LE))::certificates)
                .hasMessageContainingAll("ca.pem", "save the file as UTF-8");
    }

    @Test
    void derAndPkcs7CertificatesAreRead() throws Exception {
        List<X509Certificate> expected = file("rsa.crt").certificates();
        for (String format :
                List.of(
                        "x509 -outform DER -in",
                        "crl2pkcs7 -nocrl -certfile",
                        "crl2pkcs7 -nocrl -outform DER -certfile")) {
            assertThat(openssl(format + " rsa.crt").certificates()).as(format).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"pkcs8 -topk8", "rsa -traditional -aes256"})
    void encryptedKeyIsNamedWithTheCommandThatDecryptsIt(String format) throws Exception {
        PemFile key = openssl(format + " -passout pass:secret -in rsa.key");
        assertThatThrownBy(key::privateKey)
                .hasMessageContaining("is encrypted")
                .hasMessageContaining("openssl pkey -in");

        Files.write(folder.resolve("old"), key.bytes());
        assertThat(openssl("pkey -passin pass:secret -in old").privateKey())
                .isEqualTo(file("rsa.key").privateKey());
    }

    @Test
    void pkcs12IsNamedWithTheCommandThatConvertsIt() throws Exception {
        PemFile pfx =
                openssl(
                        "pkcs12 -export -passout pass:secret -inkey rsa.key -in rsa.crt -certfile middle.crt");
        assertThatThrownBy(pfx::privateKey).hasMessageContaining("openssl pkcs12 -nodes -in");
        assertThatThrownBy(pfx::certificates).hasMessageContaining("openssl pkcs12 -nodes -in");

        Files.write(folder.resolve("old"), pfx.bytes());
        PemFile converted = openssl("pkcs12 -nodes -passin pass:secret -in old");
        assertThat(CertifiedKey.of(converted, converted).chain()).hasSize(2);
    }

    @Test
    void chainIsTheSameInAnyOrderAndEncoding() throws Exception {
        List<String> blocks = new ArrayList<>();
        for (String name :
                List.of("p256.crt", "middle.crt", "root.crt", "middle.crt", "p256.key")) {
            blocks.add(Files.readString(folder.resolve(name)));
        }
        Random random = Seeds.random();
        for (int round = 0; round < 5; round++) {
            Collections.shuffle(blocks, random);
            SavedFiles.all(String.join("", blocks))
                    .forEach((form, content) -> {
                        PemFile saved = PemFile.of(Path.of("all.pem"), content);
                        assertThat(CertifiedKey.of(saved, saved).chain())
                                .as(form)
                                .extracting(each -> each.getSubjectX500Principal().getName())
                                .containsExactly("CN=p256", "CN=middle", "CN=root");
                    });
        }
    }
}
