package io.odradek.tools.balance.plan;

/**
 * One quantity that the balancer evens out across brokers, such as bytes or write rate, indexed by broker and
 * partition. A broker is imbalanced beyond the tolerance and is then brought within half of it; this hysteresis keeps
 * noise from causing moves.
 */
final class BalanceDimension {
    private final double[] weights;
    private final double[] loads;
    private final double mean;
    private final double slack;
    private final double scale;

    /**
     * @param noise a deviation from the mean that never justifies a move
     * @param importance the weight relative to the other dimensions
     */
    BalanceDimension(double[] weights, double[] loads, double mean, double tolerance, double noise, double importance) {
        this.weights = weights;
        this.loads = loads;
        this.mean = mean;
        this.slack = Math.max(noise, mean * tolerance);
        this.scale = importance / (slack * slack);
    }

    void move(int partition, int from, int to) {
        loads[from] -= weights[partition];
        loads[to] += weights[partition];
    }

    /** How much the move reduces the sum of the brokers' squared excess loads. */
    double gain(int partition, int from, int to) {
        double weight = weights[partition];
        return penalty(loads[from]) - penalty(loads[from] - weight) + penalty(loads[to]) - penalty(loads[to] + weight);
    }

    /** The broker's load, weighted by what this partition would add; used to compare target brokers. */
    double weightedLoad(int partition, int broker) {
        return scale * weights[partition] * loads[broker];
    }

    /**
     * The marginal gain of moving load from one broker to the other, per mean broker load; 0 if their loads are
     * similar.
     */
    double slope(int from, int to) {
        return loads[from] - loads[to] <= slack / 2 ? 0 : 2 * scale * mean * (excess(loads[from]) - excess(loads[to]));
    }

    /** Whether the imbalance between these two brokers justifies starting to balance. */
    boolean exceedsTolerance(int from, int to) {
        return loads[from] - loads[to] > slack * 0.75 && (loads[from] > mean + slack || loads[to] < mean - slack);
    }

    private double excess(double load) {
        double deviation = load - mean;
        double target = slack / 2;
        return deviation > target ? deviation - target : deviation < -target ? deviation + target : 0;
    }

    private double penalty(double load) {
        double excess = excess(load);
        return scale * excess * excess;
    }
}
