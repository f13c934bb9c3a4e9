package kvstore.cluster.ratis;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Access to the private fields and methods of Ratis on which workarounds depend. */
final class PrivateAccess {
    private PrivateAccess() {}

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

    /** Invokes the method that has this name and accepts these arguments. */
    static @Nullable Object call(Object target, String name, Object... arguments) throws IOException {
        try {
            Method method = Stream.of(target.getClass().getDeclaredMethods())
                    .filter(each -> each.getName().equals(name) && accepts(each.getParameterTypes(), arguments))
                    .findFirst()
                    .orElseThrow(() -> new NoSuchMethodException(name));
            method.setAccessible(true);
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw new IOException("Ratis failed in " + name + ": " + e.getCause(), e);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Ratis is not supported", e);
        }
    }

    private static boolean accepts(Class<?>[] types, Object[] arguments) {
        return types.length == arguments.length
                && IntStream.range(0, types.length)
                        .allMatch(i -> types[i].isPrimitive() || types[i].isInstance(arguments[i]));
    }
}
