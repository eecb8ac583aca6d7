package dev.myriarch.distribution.artifact;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * For which machines a program was built, from its first bytes (ELF, PE and Mach-O).
 *
 * @param os as Go spells it
 * @param arch as Go spells it
 */
public record ProgramHeader(String os, String arch) {
    /** So many bytes of the program are enough. */
    public static final int BYTES = 4096;

    private static final int ELF = 0x7F454C46;
    private static final int MACH_O_64 = 0xCFFAEDFE;
    private static final short PE = 0x4D5A;

    /** Where a PE file says where its second header is. */
    private static final int PE_OFFSET = 0x3C;

    /**
     * @param start of the file
     * @return empty when it is no program, or for a machine that is not known here
     */
    public static Optional<ProgramHeader> of(byte[] start) {
        ByteBuffer bytes = ByteBuffer.wrap(start);
        if (start.length < 64) {
            return Optional.empty();
        }
        if (bytes.getInt(0) == ELF) {
            return elf(bytes).map(arch -> new ProgramHeader("linux", arch));
        }
        if (bytes.getInt(0) == MACH_O_64) {
            return machO(bytes).map(arch -> new ProgramHeader("darwin", arch));
        }
        return bytes.getShort(0) == PE
                ? pe(bytes).map(arch -> new ProgramHeader("windows", arch))
                : Optional.empty();
    }

    private static Optional<String> elf(ByteBuffer bytes) {
        boolean little = bytes.get(5) == 1;
        bytes.order(little ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
        return Optional.ofNullable(
                switch (bytes.getShort(18)) {
                    case 3 -> "386";
                    case 62 -> "amd64";
                    case 40 -> "arm";
                    case 183 -> "arm64";
                    case 21 -> little ? "ppc64le" : "ppc64";
                    case 22 -> "s390x";
                    case 243 -> "riscv64";
                    default -> null;
                });
    }

    private static Optional<String> machO(ByteBuffer bytes) {
        return Optional.ofNullable(
                switch (bytes.order(ByteOrder.LITTLE_ENDIAN).getInt(4)) {
                    case 0x0100_0007 -> "amd64";
                    case 0x0100_000C -> "arm64";
                    default -> null;
                });
    }

    private static Optional<String> pe(ByteBuffer bytes) {
        bytes.order(ByteOrder.LITTLE_ENDIAN);
        int at = bytes.getInt(PE_OFFSET);
        if (at < 0 || at > bytes.capacity() - 6 || bytes.getInt(at) != 0x0000_4550) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                switch (bytes.getShort(at + 4) & 0xFFFF) {
                    case 0x014C -> "386";
                    case 0x8664 -> "amd64";
                    case 0xAA64 -> "arm64";
                    default -> null;
                });
    }

    @Override
    public String toString() {
        return os + "/" + arch;
    }
}
