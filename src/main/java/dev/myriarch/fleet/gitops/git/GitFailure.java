package dev.myriarch.fleet.gitops.git;

import java.io.IOException;

/** The repository is not as the settings say; the message is for people. */
final class GitFailure extends IOException {
    GitFailure(String message) {
        super(message);
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
