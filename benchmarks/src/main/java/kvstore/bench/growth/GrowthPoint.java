package kvstore.bench.growth;

import java.util.Map;

/**
 * The results of one store at one step in one round.
 *
 * @param failure the reason why results are missing, or an empty string
 */
public record GrowthPoint(long step, String store, Map<String, Double> figures, String failure) {}
