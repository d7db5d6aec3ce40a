// SPDX-License-Identifier: Apache-2.0
package shop;

import java.util.Optional;
import vtchain.Cell;
import vtchain.View;

/** A package-private base class, whose public methods and storage the contract inherits. */
abstract class Owned {
    final Cell<String> label = new Cell<>();

    public void rename(String text) {
        label.set(text);
    }

    @View
    public Optional<String> name() {
        return label.find();
    }

    public void forget() {
        label.clear();
    }
}
