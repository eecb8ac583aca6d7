package dev.myriarch.distribution.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.names.LocalPlatform;
import dev.myriarch.testing.ReleaseMirror;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ProgramHeaderTest {
    /** The program that runs this test. */
    @Test
    void aRealProgramIsForItsMachine() throws IOException {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        try (InputStream in = Files.newInputStream(java)) {
            assertThat(ProgramHeader.of(in.readNBytes(ProgramHeader.BYTES)))
                    .map(ProgramHeader::arch)
                    .contains(LocalPlatform.arch());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"linux/amd64", "linux/arm64", "windows/amd64", "windows/arm64"})
    void headersOfOtherMachinesAreRead(String platform) {
        assertThat(ProgramHeader.of(ReleaseMirror.program(platform)))
                .map(ProgramHeader::toString)
                .contains(platform);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "#!/bin/sh", "MZ", "\u007FELF"})
    void whatNoMachineRunsHasNone(String text) {
        assertThat(ProgramHeader.of(text.getBytes(StandardCharsets.US_ASCII))).isEmpty();
        assertThat(ProgramHeader.of((text + " ".repeat(200)).getBytes(StandardCharsets.US_ASCII)))
                .isEmpty();
    }
}
