package dev.myriarch.delivery.install;

/** Programs that end without a result, each with a part of the Linux installer's advice. */
enum BrokenVerifier {
    OLD_GLIBC(
            "#!/bin/sh\necho \"libc.so.6: version 'GLIBC_2.99' not found\" >&2\nexit 1\n",
            "needs glibc 2.99); use an archive that was built with Temurin 25"),
    /** An interpreter that is not executable gives EACCES, as a noexec mount does. */
    NOEXEC("#!/dev/null\n", "noexec mount"),
    WRONG_ARCHITECTURE("\177ELF\2\1\1" + "\0".repeat(57), "the archive for the architecture"),
    MISSING_DYNAMIC_LINKER("#!/nonexistent/ld.so\n", "the archive for the architecture"),
    KILLED("#!/bin/sh\nkill -KILL $$\n", "was killed"),
    JVM_START_FAILURE(
            "#!/bin/sh\nexec '%s/bin/java' -Xmx1k -version\n"
                    .formatted(System.getProperty("java.home")),
            "JAVA_TOOL_OPTIONS"),
    UNREADABLE_KEYS(
            "#!/bin/sh\necho 'myriarch-updater: root.json: Permission denied' >&2\nexit 1\n",
            "correct what the verifier reports"),
    NO_OUTPUT("#!/bin/sh\n", "that the archive is for this host");

    final String program;
    final String advice;

    BrokenVerifier(String program, String advice) {
        this.program = program;
        this.advice = advice;
    }
}
