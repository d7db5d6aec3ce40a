// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

/**
 * A method on the chain. {@code result} is null for void, and {@code member} is its number in
 * {@link Generated}.
 */
public record Signature(String name, Codec[] parameters, Codec result, int member, boolean view) {
    /** Writes {@code [method, argument...]}. */
    public void writeCall(JsonWriter out, Object[] arguments) {
        if (arguments.length != parameters.length) {
            throw new IllegalArgumentException(
                    name + " takes " + parameters.length + " arguments, not " + arguments.length);
        }
        out.open('[').string(name);
        for (int i = 0; i < arguments.length; i++) {
            parameters[i].write(out, arguments[i]);
        }
        out.close(']');
    }

    Object[] readArguments(JsonReader in) {
        Object[] arguments = new Object[parameters.length];
        boolean more = true;
        for (int i = 0; i < arguments.length; i++) {
            more = more && in.hasNext();
            arguments[i] = more ? parameters[i].read(in) : parameters[i].absent();
        }
        return arguments;
    }
}
