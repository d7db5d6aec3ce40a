// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

/** The part of Class that needs no reflection. The translator's ClassObject fills the fields. */
@Patch("java.lang.Class")
final class ClassPatch {
    private static final int INTERFACE = 0x200;
    private static final int ENUM = 0x4000;

    String name;
    int simpleNameLength;
    int modifiers;
    ClassPatch parent;
    /** Null if there are none. */
    Object[] interfaces;
    ClassPatch componentType;
    /** Null unless the program creates such arrays. */
    ClassPatch arrayType;
    boolean primitive;
    /** Whether the class is declared Comparable to itself. */
    boolean comparable;
    int number;
    /** The bytes of an instance, or of an array's element. */
    int size;
    Object[] enumConstants;

    @Added
    static ClassPatch of(Object object) {
        return (ClassPatch) (Object) object.getClass();
    }

    String getName() {
        return name;
    }

    String getSimpleName() {
        return isArray() ? componentType.getSimpleName().concat("[]")
                : name.substring(name.length() - simpleNameLength);
    }

    String getTypeName() {
        return isArray() ? componentType.getTypeName().concat("[]") : name;
    }

    String getCanonicalName() {
        return simpleNameLength == 0 ? null : getTypeName().replace('$', '.');
    }

    String getPackageName() {
        return isArray() ? componentType.getPackageName()
                : primitive ? "java.lang" : name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }

    ClassPatch getSuperclass() {
        return parent;
    }

    ClassPatch getComponentType() {
        return componentType;
    }

    boolean isArray() {
        return componentType != null;
    }

    boolean isPrimitive() {
        return primitive;
    }

    boolean isInterface() {
        return (modifiers & INTERFACE) != 0;
    }

    boolean isEnum() {
        return (modifiers & ENUM) != 0 && (Object) parent == Enum.class;
    }

    boolean isRecord() {
        return (Object) parent == Record.class;
    }

    boolean isAnonymousClass() {
        return simpleNameLength == 0;
    }

    /** JDK 17 asks this to tell whether it can trust a character set. */
    ClassLoader getClassLoader0() {
        return null;
    }

    /** As on a JVM that is started without options. */
    boolean desiredAssertionStatus() {
        return false;
    }

    boolean isInstance(Object object) {
        return object != null && isAssignableFrom(of(object));
    }

    boolean isAssignableFrom(ClassPatch other) {
        if (other == this || (Object) this == Object.class && !other.primitive) {
            return true;
        }
        if (isArray()) {
            return other.isArray() && componentType.isAssignableFrom(other.componentType);
        }
        if (isInterface() && other.interfaces != null) {
            for (Object implemented : other.interfaces) {
                if (isAssignableFrom((ClassPatch) implemented)) {
                    return true;
                }
            }
        }
        return other.parent != null && isAssignableFrom(other.parent);
    }

    Object[] getEnumConstantsShared() {
        if (enumConstants == null) {
            enumConstants = enumValues();
        }
        return enumConstants;
    }

    @Added
    @Intrinsic("enum_values")
    private native Object[] enumValues();
}
