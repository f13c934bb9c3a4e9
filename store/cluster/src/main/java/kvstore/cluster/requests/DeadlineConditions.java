package kvstore.cluster.requests;

import kvstore.net.v1.Condition;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;

/** Handles the conditions on deadlines, which older nodes cannot apply, until the cluster's format allows them. */
public final class DeadlineConditions {

    private DeadlineConditions() {}

    public static boolean areIn(Write write) {
        for (int i = 0; i < write.getConditionsCount(); i++) {
            if (write.getConditions(i).hasDeadlineMillis()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the request with each such condition replaced by one that only requires the key to exist. */
    public static Request weakened(Request request) {
        Request.Builder weakened = request.toBuilder();
        for (Condition.Builder condition : weakened.getWriteBuilder().getConditionsBuilderList()) {
            if (condition.hasDeadlineMillis()) {
                condition.setAbsent(false);
            }
        }
        return weakened.build();
    }
}
