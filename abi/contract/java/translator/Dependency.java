// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.Set;
import java.util.TreeSet;

/** An artifact that a pom names. What the pom leaves out is an empty string. */
record Dependency(String group, String artifact, String version, String type, String classifier,
        String scope, String systemPath, boolean optional, Set<String> exclusions, Place place) {
    String name() {
        return group + ":" + artifact;
    }

    /** What two versions of one artifact have in common. */
    String key() {
        return name() + ":" + (type.isEmpty() ? "jar" : type) + ":" + classifier;
    }

    boolean excludes(Dependency other) {
        return exclusions.contains(other.name()) || exclusions.contains(other.group + ":*")
                || exclusions.contains("*:" + other.artifact) || exclusions.contains("*:*");
    }

    /** Fills the gaps from a rule of dependencyManagement, which may be null. */
    Dependency managedBy(Dependency rule, boolean overridesVersion) {
        return rule == null ? this : new Dependency(group, artifact,
                overridesVersion || version.isEmpty() ? rule.version : version, type, classifier,
                scope.isEmpty() ? rule.scope : scope,
                systemPath.isEmpty() ? rule.systemPath : systemPath, optional,
                union(exclusions, rule.exclusions), place);
    }

    /** This as a dependency of another one, whose line in the user's pom it takes. */
    Dependency neededBy(Dependency user) {
        return new Dependency(group, artifact, version, type, classifier, scope, systemPath,
                optional, union(exclusions, user.exclusions), user.place);
    }

    private static Set<String> union(Set<String> one, Set<String> other) {
        Set<String> both = new TreeSet<>(one);
        both.addAll(other);
        return both;
    }

    @Override
    public String toString() {
        return name() + ":" + version;
    }
}
