// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

/** Code refers to a class or a member that does not exist, such as a jar's optional dependency. */
final class Unresolved extends RuntimeException {
    private static final long serialVersionUID = 1;

    Unresolved(String name) {
        super(name + " is not supported: none of the contract's libraries has it");
    }
}
