// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

/** A line of the user's source. */
record Place(String file, int line) implements Comparable<Place> {
    @Override
    public int compareTo(Place other) {
        return file.equals(other.file) ? line - other.line : file.compareTo(other.file);
    }

    @Override
    public String toString() {
        return file + ":" + line;
    }
}
