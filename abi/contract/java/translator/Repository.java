// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds a pom's dependencies in the user's and in Debian's Maven repository, without a network. */
final class Repository {
    private static final Path DEBIAN = Path.of("/usr/share/maven-repo");
    private static final String SDK = "vtchain:vtchain-contract-sdk";
    private static final String COORDINATE = "\\w[\\w+-]*(\\.[\\w+-]+)*";
    private static final Set<String> RUN_TIME_SCOPES = Set.of("", "compile", "runtime");

    private final List<Path> roots = new ArrayList<>();
    private final Map<Path, Pom> poms = new HashMap<>();
    private final Map<String, Problem> problems = new LinkedHashMap<>();

    /** A dependency that is not there. It is an error only if the contract needs it. */
    record Problem(Place place, String text) {}

    Repository() throws IOException {
        String home = System.getenv("HOME");
        if (home != null) {
            Path settings = Path.of(home, ".m2", "settings.xml");
            String moved = Files.isRegularFile(settings)
                    ? Xml.read(settings).text("localRepository").replace("${user.home}", home) : "";
            roots.add(moved.isEmpty() ? Path.of(home, ".m2", "repository") : Path.of(moved));
        }
        roots.add(DEBIAN);
    }

    List<Problem> problems() {
        return List.copyOf(problems.values());
    }

    /** Adds the jars that a project needs. As in Maven, the nearest mention of one decides. */
    void resolve(Pom project, Jars jars) throws IOException {
        Deque<Dependency> queue = new ArrayDeque<>(project.dependencies());
        Set<String> seen = new HashSet<>();
        while (!queue.isEmpty()) {
            Dependency next = queue.remove();
            if (next.scope().equals("test") || next.name().equals(SDK) || !seen.add(next.key())) {
                continue;
            }
            Optional<Path> jar = jar(next);
            if (jar.isPresent()) {
                jars.add(jar.get(), next.name(), next.version(), next.place());
            }
            if (next.systemPath().isEmpty()) {
                for (Dependency below : pom(next, 0).map(Pom::dependencies).orElse(List.of())) {
                    if (RUN_TIME_SCOPES.contains(below.scope()) && !below.optional()
                            && !next.excludes(below)) {
                        queue.add(below.managedBy(project.ruleFor(below), true).neededBy(next));
                    }
                }
            }
        }
    }

    Optional<Pom> pom(Dependency wanted, int depth) throws IOException {
        Optional<Path> file = find(wanted, ".pom");
        if (file.isPresent() && !poms.containsKey(file.get())) {
            poms.put(file.get(), new Pom(file.get(), this, depth));
        }
        return file.map(poms::get);
    }

    /** Looks for one of an artifact's files, and notes a problem if there is none. */
    Optional<Path> find(Dependency wanted, String ending) throws IOException {
        if (!Stream.of(wanted.group(), wanted.artifact(), wanted.version())
                .allMatch(part -> part.matches(COORDINATE))) {
            return missing(wanted, "needs a groupId, an artifactId and one exact version");
        }
        Set<String> versions = new TreeSet<>();
        for (Path root : roots) {
            Path folder = root.resolve(wanted.group().replace('.', '/')).resolve(wanted.artifact());
            Path file = folder.resolve(wanted.version())
                    .resolve(wanted.artifact() + "-" + wanted.version() + ending);
            if (Files.isRegularFile(file)) {
                return Optional.of(file);
            }
            if (Files.isDirectory(folder)) {
                try (Stream<Path> all = Files.list(folder)) {
                    all.filter(Files::isDirectory)
                            .forEach(at -> versions.add("" + at.getFileName()));
                }
            }
        }
        versions.remove(wanted.version());
        return missing(wanted, "is not in the local Maven repository, and a build downloads"
                + " nothing; run `mvn dependency:resolve` once" + (versions.isEmpty() ? ""
                        : ", or use a version that is there: " + String.join(", ", versions)));
    }

    private Optional<Path> jar(Dependency wanted) throws IOException {
        if (wanted.systemPath().isEmpty()) {
            return wanted.type().equals("pom") ? Optional.empty() : find(wanted,
                    (wanted.classifier().isEmpty() ? "" : "-" + wanted.classifier()) + ".jar");
        }
        Path file = Path.of(wanted.systemPath());
        return Files.isRegularFile(file) ? Optional.of(file)
                : missing(wanted, "is not at " + file + "; correct its systemPath");
    }

    private Optional<Path> missing(Dependency wanted, String text) {
        problems.putIfAbsent(wanted.toString(), new Problem(wanted.place(), wanted + " " + text));
        return Optional.empty();
    }
}
