package kvstore.cluster.ratis;

import java.lang.reflect.Field;

/** Access to the private fields of Ratis on which workarounds depend. */
final class PrivateFields {
    private PrivateFields() {}

    static Object valueOf(Object owner, String name) {
        try {
            return field(owner, name).get(owner);
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot read a field of Ratis", e);
        }
    }

    static Field field(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new LinkageError("this version of Ratis is not supported", e);
        }
    }
}
