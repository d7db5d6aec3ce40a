// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A value, some bytes or a key file is malformed, or a password is wrong. Nothing was sent. */
public final class InputException extends VTChainException {
    private static final long serialVersionUID = 1;

    InputException(String message) {
        super(message, null);
    }

    InputException(String message, Throwable cause) {
        super(message, cause);
    }

    /** The messages of java.nio name the file, but not what is wrong with it. */
    static InputException inFile(Path file, Exception cause) {
        String reason = cause.getMessage();
        if (cause instanceof NoSuchFileException) {
            reason = "there is no such file or folder";
        } else if (cause instanceof FileAlreadyExistsException) {
            reason = "the file exists; choose another name";
        } else if (cause instanceof AccessDeniedException) {
            reason = "permission denied";
        }
        return new InputException(file + ": " + reason, cause);
    }
}
