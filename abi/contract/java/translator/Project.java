// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A contract's folder: which files are sources, which Java they are in, and their libraries. */
final class Project {
    private static final int OLDEST_RELEASE = 17;
    private static final int NEWEST_RELEASE = 21;

    final Path folder;
    final Jars jars = new Jars();
    private final List<Path> ignored = new ArrayList<>();
    private List<Repository.Problem> problems = List.of();
    private int release = Runtime.version().feature();

    Project(Path folder) throws IOException {
        this.folder = folder;
        if (Files.isRegularFile(folder.resolve("pom.xml"))) {
            readPom(folder.resolve("pom.xml").normalize());
        }
        for (Path jar : files(".jar")) {
            if (below(jar).matches("/libs?/[^/]*")) {
                jars.add(jar, jar.getFileName().toString(), "", new Place(jar.toString(), 1));
            }
        }
    }

    /** The version of the language and of its class library. */
    int release() {
        return release;
    }

    List<Repository.Problem> missingDependencies() {
        return problems;
    }

    /** Every Java file except tests. A contract is no module, so a descriptor means nothing. */
    List<Path> sources() throws IOException {
        return files(".java").stream().filter(path -> !path.endsWith("module-info.java")
                && !below(path).contains("/src/test/")
                && ignored.stream().noneMatch(path.toAbsolutePath().normalize()::startsWith))
                .toList();
    }

    private List<Path> files(String ending) throws IOException {
        try (Stream<Path> all = Files.walk(folder.resolve("."))) {
            return all.map(Path::normalize).filter(path -> below(path).endsWith(ending)
                    && !below(path).contains("/.") && Files.isRegularFile(path)).sorted().toList();
        }
    }

    private String below(Path path) {
        return "/" + folder.normalize().relativize(path);
    }

    private void readPom(Path file) throws IOException {
        Repository repository = new Repository();
        Pom pom = new Pom(file, repository, 0);
        pom.release().ifPresent(setting -> chooseRelease(pom.expand(setting.text()), setting));
        Stream.concat(Stream.of("target"),
                        pom.all("build/testSourceDirectory").map(at -> pom.expand(at.text())))
                .forEach(name -> ignored.add(folder.toAbsolutePath().resolve(name).normalize()));
        repository.resolve(pom, jars);
        problems = repository.problems();
    }

    /** The SDK needs Java 17, which also accepts what was written for earlier releases. */
    private void chooseRelease(String text, Xml setting) {
        String number = text.replaceFirst("^1\\.", "");
        if (!number.matches("\\d{1,2}") || Integer.parseInt(number) > NEWEST_RELEASE) {
            throw new BuildError(setting.place(), "contracts cannot be written in Java " + text
                    + "; set " + setting.name() + " to 17 or 21");
        }
        release = Math.max(OLDEST_RELEASE, Integer.parseInt(number));
    }
}
