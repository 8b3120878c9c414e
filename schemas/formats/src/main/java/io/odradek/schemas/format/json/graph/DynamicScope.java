package io.odradek.schemas.format.json.graph;

import io.odradek.schemas.format.json.graph.ResourceIndex.Place;
import io.odradek.schemas.format.json.graph.ResourceIndex.SchemaResource;
import java.util.HashMap;
import java.util.Map;

/**
 * What {@code $dynamicRef} and {@code $recursiveRef} mean on one route through the resources: for each dynamic anchor,
 * its outermost definition. A subschema is linked once for each scope that reaches it, so every reference is static by
 * the time a payload is validated. Without dynamic anchors there is only one scope. Confined to one parse.
 */
final class DynamicScope {
    private final Map<String, Place> anchors;
    private final Map<SchemaResource, DynamicScope> entered = new HashMap<>();

    DynamicScope() {
        this(Map.of());
    }

    private DynamicScope(Map<String, Place> anchors) {
        this.anchors = anchors;
    }

    DynamicScope enter(SchemaResource resource, Budget budget) {
        if (resource.dynamicAnchors.isEmpty()) {
            return this;
        }
        return entered.computeIfAbsent(resource, _ -> {
            budget.spend(10L * (anchors.size() + resource.dynamicAnchors.size()));
            Map<String, Place> extended = new HashMap<>(anchors);
            resource.dynamicAnchors.forEach((name, json) -> extended.putIfAbsent(name, new Place(json, resource)));
            return extended.size() == anchors.size() ? this : new DynamicScope(extended);
        });
    }

    /** The target of a dynamic reference to an anchor, given where a plain {@code $ref} would lead. */
    Place resolve(String anchor, Place initial) {
        return initial.resource().dynamicAnchors.containsKey(anchor) ? anchors.getOrDefault(anchor, initial) : initial;
    }
}
