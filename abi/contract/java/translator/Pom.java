// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A Maven project with what it inherits: properties, dependencies and the Java release. */
final class Pom {
    private static final Pattern PROPERTY = Pattern.compile("\\$\\{([^}]*)}");
    private static final int MAX_DEPTH = 16;
    private static final int MAX_TEXT = 4096;

    /** The project's own element, and then those of its parents. */
    private final List<Xml> lineage = new ArrayList<>();
    private final Map<String, String> properties = new HashMap<>();
    private final Map<String, Dependency> managed = new HashMap<>();

    /** {@code depth} counts the poms that import this one. */
    Pom(Path file, Repository repository, int depth) throws IOException {
        for (Path at = file; at != null; at = parentOf(at, repository)) {
            lineage.add(Xml.read(at));
            if (depth + lineage.size() > MAX_DEPTH) {
                throw new BuildError(lineage.get(0).place(),
                        "parents and imports nest more than " + MAX_DEPTH + " deep");
            }
        }
        defineProperties(file);
        List<Dependency> rules = declared("dependencyManagement/dependencies/dependency");
        rules.forEach(rule -> managed.putIfAbsent(rule.key(), rule));
        for (Dependency rule : rules) {
            if (rule.scope().equals("import")) {
                repository.pom(rule, depth + 1)
                        .ifPresent(bom -> bom.managed.forEach(managed::putIfAbsent));
            }
        }
    }

    List<Dependency> dependencies() {
        Map<String, Dependency> found = new LinkedHashMap<>();
        for (Dependency declared : declared("dependencies/dependency")) {
            found.putIfAbsent(declared.key(), declared.managedBy(ruleFor(declared), false));
        }
        return List.copyOf(found.values());
    }

    /** The entry of dependencyManagement, or null. */
    Dependency ruleFor(Dependency dependency) {
        return managed.get(dependency.key());
    }

    /** The element that tells Maven's compiler which Java to accept. */
    Optional<Xml> release() {
        List<Xml> compilers = Stream.concat(all("build/plugins/plugin"),
                        all("build/pluginManagement/plugins/plugin"))
                .filter(plugin -> plugin.text("artifactId").equals("maven-compiler-plugin"))
                .toList();
        return Stream.of("release", "source").flatMap(name -> Stream.concat(
                compilers.stream().flatMap(plugin -> plugin.all("configuration/" + name).stream()),
                all("properties/maven.compiler." + name))).findFirst();
    }

    Stream<Xml> all(String path) {
        return lineage.stream().flatMap(project -> project.all(path).stream());
    }

    /** Replaces the properties that are known. */
    String expand(String text) {
        String result = text;
        for (int i = 0; i < MAX_DEPTH && result.length() < MAX_TEXT; i++) {
            result = PROPERTY.matcher(result).replaceAll(use ->
                    Matcher.quoteReplacement(properties.getOrDefault(use.group(1), use.group())));
        }
        return result;
    }

    private void defineProperties(Path file) {
        Xml project = lineage.get(0);
        for (String name : List.of("groupId", "artifactId", "version")) {
            String inherited = project.text("parent/" + name);
            properties.put("project.parent." + name, inherited);
            properties.put("project." + name,
                    project.text(name).isEmpty() ? inherited : project.text(name));
        }
        properties.put("basedir", file.toAbsolutePath().getParent().toString());
        properties.put("project.basedir", "${basedir}");
        properties.put("java.specification.version", "" + Runtime.version().feature());
        all("properties").flatMap(list -> list.children().stream())
                .forEach(property -> properties.putIfAbsent(property.name(), property.text()));
    }

    /** The file of the last element's parent, or null. */
    private Path parentOf(Path file, Repository repository) throws IOException {
        for (Xml parent : lineage.get(lineage.size() - 1).all("parent")) {
            Path near = file.toAbsolutePath().resolveSibling(
                    parent.all("relativePath").isEmpty() ? ".." : parent.text("relativePath"));
            near = Files.isDirectory(near) ? near.resolve("pom.xml") : near;
            boolean matches = Files.isRegularFile(near) && !Files.isSameFile(near, file)
                    && Xml.read(near).text("artifactId").equals(parent.text("artifactId"));
            return matches ? near : repository.find(dependency(parent), ".pom").orElse(null);
        }
        return null;
    }

    private List<Dependency> declared(String path) {
        return all(path).map(this::dependency).toList();
    }

    private Dependency dependency(Xml element) {
        return new Dependency(expand(element.text("groupId")), expand(element.text("artifactId")),
                expand(element.text("version")), expand(element.text("type")),
                expand(element.text("classifier")), expand(element.text("scope")),
                expand(element.text("systemPath")), expand(element.text("optional")).equals("true"),
                element.all("exclusions/exclusion").stream()
                        .map(rule -> expand(rule.text("groupId") + ":" + rule.text("artifactId")))
                        .collect(Collectors.toSet()),
                element.place());
    }
}
