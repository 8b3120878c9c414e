package io.odradek.sim.mixed.model;

/** The model of one run and its checkers. */
public record MixedCheckers(
        ClusterModel model,
        VisibilityChecker visibility,
        LogStartChecker logStarts,
        ShareDeliveryChecker shares,
        GroupOffsetChecker offsets,
        AccessChecker access) {
    public static MixedCheckers create(double clockDrift) {
        var model = new ClusterModel(clockDrift);
        var visibility = new VisibilityChecker(model);
        return new MixedCheckers(
                model,
                visibility,
                new LogStartChecker(model),
                new ShareDeliveryChecker(model, visibility),
                new GroupOffsetChecker(model),
                new AccessChecker(model));
    }

    /** Runs the checks that need the whole history. */
    public void finish() {
        visibility.finish();
        logStarts.finish();
    }
}
