// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** The libraries of a contract, in the order of its class path. */
final class Jars {
    private static final int MAX_CLASS_BYTES = 16 << 20;
    private static final String PROCESSORS =
            "META-INF/services/javax.annotation.processing.Processor";

    private final List<JarFile> files = new ArrayList<>();
    private final List<String> versions = new ArrayList<>();

    /** {@code version} may be empty. Errors are reported at {@code place}. */
    void add(Path path, String name, String version, Place place) throws IOException {
        JarFile file;
        try {
            file = new JarFile(path.toFile(), false, ZipFile.OPEN_READ, Runtime.version());
        } catch (ZipException e) {
            throw new BuildError(place, name + " is not a valid jar: " + e.getMessage());
        }
        // Without it the classes would compile, and silently lack the generated methods.
        if (file.getEntry(PROCESSORS) != null) {
            throw new BuildError(place, name + " is an annotation processor, which a build does"
                    + " not run; remove it, and put the code that it generates into the sources");
        }
        files.add(file);
        versions.add(name.replaceAll("\\s", "_") + " " + (version.isEmpty() ? "" : version + "+")
                + "sha256." + digest(path));
    }

    List<Path> paths() {
        return files.stream().map(file -> Path.of(file.getName())).toList();
    }

    /** A line {@code name version} for each jar. */
    List<String> versions() {
        return versions;
    }

    /** The class file with this internal name, or null. */
    byte[] read(String name) {
        for (JarFile file : files) {
            JarEntry entry = file.getJarEntry(name + ".class");
            if (entry != null) {
                try (InputStream in = file.getInputStream(entry)) {
                    return in.readNBytes(MAX_CLASS_BYTES);
                } catch (IOException e) {
                    throw new UncheckedIOException(file.getName(), e);
                }
            }
        }
        return null;
    }

    private static String digest(Path path) throws IOException {
        try {
            MessageDigest hash = MessageDigest.getInstance("SHA-256");
            Files.copy(path, new DigestOutputStream(OutputStream.nullOutputStream(), hash));
            return HexFormat.of().formatHex(hash.digest(), 0, 8);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
