package io.odradek.controller.state.config;

import io.odradek.controller.image.FeatureLevels;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.TieringImage;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.ClusterLevel;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The controller command that changes feature levels, all or none (KIP-584, KIP-778). */
public record UpdateFeatures(List<Item> features, boolean validateOnly) {

    /** Whether a downgrade is allowed. */
    public enum Direction {
        UPGRADE,
        SAFE_DOWNGRADE,
        UNSAFE_DOWNGRADE
    }

    /**
     * The new level of one feature.
     *
     * @param level 0 disables the feature
     */
    public record Item(String name, int level, Direction direction) {}

    /** Features that other logic depends on; their levels cannot be changed. */
    private static final Set<String> IMMUTABLE_FEATURES = Set.of("kraft.version", "eligible.leader.replicas.version");

    public Decision<ApiError> decide(CommandContext context) {
        List<MetadataRecord> records = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Item item : features) {
            try {
                if (!names.add(item.name())) {
                    throw new ItemRejectedException(
                            ErrorCode.INVALID_REQUEST, "Feature " + item.name() + " appears twice in the request.");
                }
                int currentLevel = context.image().features().getOrDefault(item.name(), 0);
                validate(item, currentLevel);
                if (item.level() != currentLevel) {
                    if (item.name().equals(ClusterLevel.FEATURE)) {
                        ClusterLevelRules.validateUpdate(context, item.level());
                    }
                    records.addAll(
                            item.name().equals(TieringImage.FEATURE)
                                    ? TieringFeature.update(context, item.level())
                                    : List.of(ImageRecords.feature(item.name(), item.level())));
                }
            } catch (ItemRejectedException rejection) {
                return Decision.reply(new ApiError(
                        rejection.error().code(),
                        "The update failed for all features since the following feature had an error: "
                                + rejection.error().message()));
            }
        }
        return validateOnly ? Decision.reply(ApiError.NONE) : Decision.of(records, ApiError.NONE);
    }

    private static void validate(Item item, int currentLevel) throws ItemRejectedException {
        FeatureLevels.@Nullable Range range = FeatureLevels.SUPPORTED.get(item.name());
        if (range == null) {
            throw invalid("This cluster has no feature "
                    + item.name()
                    + "; it has "
                    + FeatureLevels.SUPPORTED.keySet()
                    + ".");
        }
        boolean off = item.level() == 0 && !item.name().equals("metadata.version");
        if (!off && (item.level() < range.min() || item.level() > range.max())) {
            throw invalid("Level %d of %s is not supported; levels %d to %d are."
                    .formatted(item.level(), item.name(), range.min(), range.max()));
        }
        if (item.level() == currentLevel) {
            return;
        }
        if (IMMUTABLE_FEATURES.contains(item.name())) {
            throw new ItemRejectedException(
                    ErrorCode.FEATURE_UPDATE_FAILED,
                    "%s is %d and cannot be changed: %s."
                            .formatted(
                                    item.name(),
                                    currentLevel,
                                    item.name().equals("kraft.version")
                                            ? "it is set by kafka-storage.sh format, to 0 for a static"
                                                    + " quorum (controller.quorum.voters) and to 1 for a dynamic"
                                                    + " quorum (--standalone or --initial-controllers of a new"
                                                    + " cluster); to change the voters of a static quorum, change"
                                                    + " controller.quorum.voters on every controller and restart"
                                                    + " them"
                                            : "leader election depends on it"));
        }
        switch (item.direction()) {
            case UPGRADE -> {
                if (item.level() < currentLevel) {
                    throw invalid("%s is %d; lowering it to %d requires a downgrade request."
                            .formatted(item.name(), currentLevel, item.level()));
                }
            }
            case SAFE_DOWNGRADE, UNSAFE_DOWNGRADE -> {
                if (item.level() > currentLevel) {
                    throw invalid("%s is %d; a downgrade cannot raise it to %d."
                            .formatted(item.name(), currentLevel, item.level()));
                }
            }
        }
    }

    private static ItemRejectedException invalid(String message) {
        return new ItemRejectedException(ErrorCode.INVALID_UPDATE_VERSION, message);
    }
}
