package kvstore.internal;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/** Reads the private state of API classes, so that they need no public method that only engines would call. */
final class PrivateFields {
    private PrivateFields() {}

    /** Keep the result in a constant: the JIT compiler then reduces its use to a plain field access. */
    static VarHandle find(Class<?> owner, String name, Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup()).findVarHandle(owner, name, type);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot access " + owner.getName() + "." + name, e);
        }
    }
}
