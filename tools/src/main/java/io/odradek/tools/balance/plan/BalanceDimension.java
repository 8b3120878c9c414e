package io.odradek.tools.balance.plan;

/**
 * One thing to be evened out, by index of broker and of partition. A broker is out of balance beyond the
 * tolerance, and is then brought within half of it: the gap between the two keeps noise from causing moves.
 */
final class BalanceDimension {
    private final double[] weights;
    private final double[] loads;
    private final double mean;
    private final double slack;
    private final double scale;

    /**
     * @param noise a distance from the mean that is never worth a move
     * @param importance beside the other measures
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

    /** By how much the move lessens the sum of the brokers' squared excesses. */
    double gain(int partition, int from, int to) {
        double weight = weights[partition];
        return penalty(loads[from]) - penalty(loads[from] - weight) + penalty(loads[to]) - penalty(loads[to] + weight);
    }

    /** How full the broker is in what this partition would add; for comparing brokers. */
    double weightedLoad(int partition, int broker) {
        return scale * weights[partition] * loads[broker];
    }

    /** The gain of moving a little from one to the other, per mean load of a broker; 0 where they are alike. */
    double slope(int from, int to) {
        return loads[from] - loads[to] <= slack / 2 ? 0 : 2 * scale * mean * (excess(loads[from]) - excess(loads[to]));
    }

    /** Whether these two are a reason to begin. */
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
