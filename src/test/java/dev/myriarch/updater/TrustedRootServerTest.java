package dev.myriarch.updater;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.GracefulShutdown;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.lib.sigstore.BundleVerdict;
import dev.myriarch.lib.sigstore.BundleVerifier;
import dev.myriarch.lib.sigstore.ExpectedSigner;
import dev.myriarch.lib.sigstore.RefreshingTrustedRoot;
import dev.myriarch.lib.sigstore.TrustedRoot;
import dev.myriarch.lib.sigstore.TufRepository;
import dev.myriarch.testing.ReleaseMirror;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.SigningAuthority;
import dev.myriarch.testing.TufRepositories;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Trusted roots from repositories that python-tuf made; tuf_repositories.py has their stories. */
class TrustedRootServerTest {
    private static final SigningAuthority OLD = new SigningAuthority();
    private static final SigningAuthority NEW = new SigningAuthority();
    private static final byte[] CONTENT = {1, 2, 3};

    @TempDir private static Path stories;
    @TempDir private Path folder;

    private final ReleaseMirror mirror = ReleaseMirror.start();
    private final SettableClock clock = new SettableClock(Instant.now());
    private final StringWriter said = new StringWriter();

    @BeforeAll
    static void makeRepositories() {
        TufRepositories.write(stories, OLD, NEW);
    }

    @AfterEach
    void stop() {
        mirror.close();
    }

    @ParameterizedTest
    @CsvSource({
        "unchanged, old",
        "timestamp_reissued, old",
        "updated, new",
        "plain_names, new",
        "all_keys_rotated_past_an_expired_root, new",
        "one_holder_did_not_sign, new",
        "versions_begin_anew_with_new_keys, new"
    })
    void aRepositoryIsFollowedAsPythonTufFollowsIt(String story, String root) throws IOException {
        assertThat(fetchTwice(story)).as("%s", said).isZero();
        assertThat(output()).hasSameBinaryContentAs(stories.resolve(root));
        assertThat(stories.resolve(story, "verdict")).hasContent(root);
    }

    @ParameterizedTest
    @CsvSource({
        "timestamp_rolled_back, timestamp 1 is older than timestamp 2",
        "snapshot_rolled_back, timestamp 3 takes back what timestamp 2 listed",
        "targets_rolled_back, snapshot 3 takes back what snapshot 2 listed",
        "root_frozen, root 2 expired",
        "timestamp_frozen, timestamp 3 expired",
        "snapshot_frozen, snapshot 3 expired",
        "targets_frozen, targets 3 expired",
        "timestamp_by_a_revoked_key, timestamp 3 has 0 of the 1 signatures that root 2",
        "snapshot_by_a_revoked_key, snapshot 3 has 0 of the 1 signatures that root 2",
        "targets_by_a_revoked_key, targets 3 has 0 of the 1 signatures that root 2",
        "targets_by_the_key_of_another_role, targets 3 has 0 of the 1",
        "root_below_the_old_threshold, root 2 has 1 of the 2 signatures that root 1",
        "root_below_its_own_threshold, root 2 has 1 of the 2 signatures that root 2",
        "root_with_one_signature_twice, root 2 has 1 of the 2",
        "root_replayed, root 1 does not follow root 1",
        "timestamp_prolonged, timestamp 3 has 0 of the 1",
        "snapshot_as_timestamp, timestamp.json is damaged",
        "snapshot_exchanged, snapshot.json is not the one that timestamp 3 lists",
        "targets_exchanged, targets.json is not the one that snapshot 3 lists",
        "target_exchanged, trusted_root.json is not the one that targets 3 lists",
        "endless, is too large",
        "web_page, root.json is damaged"
    })
    void anAttackIsRefusedAsPythonTufRefusesIt(String story, String reason) throws IOException {
        assertThat(fetchTwice(story)).isEqualTo(1);
        assertThat(said.toString()).contains(reason);
        assertThat(output()).hasSameBinaryContentAs(stories.resolve("old"));
        assertThat(stories.resolve(story, "verdict")).hasContent("refused");
    }

    /** python-tuf counts the names. */
    @Test
    void oneKeyUnderTwoNamesCountsOnce() throws IOException {
        assertThat(fetchTwice("one_key_under_two_names")).isEqualTo(1);
        assertThat(said.toString()).contains("targets 3 has 1 of the 2");
    }

    @Test
    void anAuthorityThatWasWithdrawnDoesNotComeBackWithAnOldCopy() throws IOException {
        TrustedRoot root = follow("updated");
        serve("updated", "before");
        assertThat(trusted(root)).containsExactly(OLD);
        serve("updated", "after");
        assertThat(trusted(root)).containsExactly(NEW);

        serve("updated", "before");
        assertThat(trusted(follow("updated"))).as("after a restart").containsExactly(NEW);
    }

    @Test
    void whoeverBlocksOrFreezesTheRepositoryGainsTimeOnlyUntilItsLastWordExpires()
            throws IOException {
        TrustedRoot root = follow("updated");
        assertThat(root.verifier())
                .as("it has never answered")
                .isSameAs(BundleVerifier.ofPublicSigstore());
        serve("updated", "before");
        assertThat(trusted(root)).containsExactly(OLD);

        mirror.replace("timestamp.json", Optional.empty());
        clock.advance(Duration.ofDays(1));
        assertThat(trusted(root)).containsExactly(OLD);
        clock.advance(Duration.ofDays(7));
        assertThatThrownBy(root::verifier).hasMessageContaining("timestamp.json is not there");
        serve("updated", "before");
        assertThatThrownBy(root::verifier).hasMessageContaining("timestamp 2 expired");
    }

    @Test
    void aLookThatBreaksOffIsFinishedByTheNextOneAndThenOnlyNewsIsAskedFor() throws IOException {
        TrustedRoot root = follow("updated");
        serve("updated", "after");
        mirror.cutOnce("3.targets.json", 10);
        assertThatThrownBy(root::verifier).isInstanceOf(IOException.class);
        assertThat(trusted(root)).containsExactly(NEW);

        int before = mirror.requests().size();
        assertThat(trusted(root)).containsExactly(NEW);
        assertThat(mirror.requests().stream().skip(before))
                .containsExactly("2.root.json - -", "timestamp.json - -");
    }

    @Test
    void aCacheThatSomebodyElseFilledIsNotBelieved() throws IOException {
        assertThat(fetchTwice("one_holder_did_not_sign")).isZero();
        mirror.replace("2.root.json", Optional.empty());

        TrustedRoot root = follow("unchanged");
        assertThatThrownBy(root::verifier).hasMessageContaining("has 0 of the 1 signatures");
        serve("unchanged", "before");
        assertThat(trusted(root)).containsExactly(OLD);
    }

    @Test
    void aFileIsVerifiedWithTheKeysOfTheMoment() throws IOException {
        Path bundle = Files.write(folder.resolve("bundle"), NEW.sign(CONTENT, "0.162.0"));
        String[] verify = {
            "verify-bundle",
            "--sha256=" + Sha256.hex(CONTENT),
            "--bundle=" + bundle,
            "--version=0.162.0"
        };

        serve("updated", "before");
        assertThat(run("updated", verify)).isEqualTo(1);
        serve("updated", "after");
        assertThat(run("updated", verify)).as("%s", said).isZero();
    }

    private int fetchTwice(String story) throws IOException {
        serve(story, "before");
        assertThat(run(story, "fetch-trusted-root", "--output=" + output()))
                .as("%s", said)
                .isZero();
        serve(story, "after");
        return run(story, "fetch-trusted-root", "--output=" + output());
    }

    private Path output() {
        return folder.resolve("trusted_root.json");
    }

    private int run(String story, String... command) {
        Stream<String> repository =
                Stream.of(
                        "--tuf-url=" + mirror.url(),
                        "--tuf-root=" + stories.resolve(story, "root.json"),
                        "--tuf-cache=" + folder.resolve("tuf"));
        return MyriarchUpdater.commandLine(new GracefulShutdown(Duration.ZERO))
                .setOut(new PrintWriter(said, true))
                .setErr(new PrintWriter(said, true))
                .execute(Stream.concat(Stream.of(command), repository).toArray(String[]::new));
    }

    private TrustedRoot follow(String story) {
        return new RefreshingTrustedRoot(
                new TufRepository(
                        URI.create(mirror.url()),
                        Optional.of(stories.resolve(story, "root.json")),
                        Outbound.ofHost(Optional.empty(), Optional.empty()).http(),
                        folder.resolve("tuf")),
                RefreshingTrustedRoot.Fallback.BUILT_IN_UNTIL_FIRST_RESPONSE,
                clock);
    }

    private static List<SigningAuthority> trusted(TrustedRoot root) throws IOException {
        BundleVerifier verifier = root.verifier();
        ExpectedSigner anybody = ExpectedSigner.of("https://.*", SigningAuthority.ISSUER);
        return Stream.of(OLD, NEW)
                .filter(each ->
                        verifier.verify(
                                        Sha256.digest(CONTENT),
                                        each.sign(CONTENT, "0.162.0"),
                                        anybody)
                                instanceof BundleVerdict.Verified)
                .toList();
    }

    private void serve(String story, String moment) throws IOException {
        TufRepositories.serve(stories.resolve(story, moment), mirror);
    }
}
