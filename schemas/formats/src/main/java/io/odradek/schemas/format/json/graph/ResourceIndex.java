package io.odradek.schemas.format.json.graph;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.odradek.schemas.format.InvalidSchemaException;
import io.odradek.schemas.format.ResolvedReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a {@code $ref} can name: the schema, its references and the {@link MetaSchemas}. URIs are keys of
 * maps here and are never opened. Confined to one parse.
 */
final class ResourceIndex {
    /** A subschema and the resource that contains it. */
    record Place(JsonNode json, SchemaResource resource) {}

    private static final Set<String> DATA_KEYWORDS = Set.of("const", "default", "enum", "examples");
    private static final Set<String> KEYWORDS_WITH_NAMES =
            Set.of("properties", "patternProperties", "dependencies", "dependentSchemas", "definitions", "$defs");

    private final JsonText jsonText;
    private final Budget budget;

    private final IdentityHashMap<JsonNode, SchemaResource> byRoot = new IdentityHashMap<>();
    private final Map<String, Map<String, SchemaResource>> byDocumentAndUri = new HashMap<>();
    private final Map<String, SchemaResource> byName = new HashMap<>();
    private final Map<String, SchemaResource> byUri = new HashMap<>();

    ResourceIndex(JsonText jsonText, Budget budget) {
        this.jsonText = jsonText;
        this.budget = budget;
    }

    /** Indexes the schema and its references, and returns the schema's root. */
    Place add(JsonNode schema, List<ResolvedReference> references) throws InvalidSchemaException {
        SchemaResource main = addDocument("", schema, Draft.DEFAULT);
        List<SchemaResource> documents = new ArrayList<>();
        for (ResolvedReference reference : references) {
            if (reference.name().isEmpty()) {
                throw new InvalidSchemaException("A reference has an empty name");
            }
            JsonNode json = jsonText.readSchema(reference.text(), "The reference " + reference.name());
            documents.add(addDocument(reference.name(), json, main.draft));
        }
        for (SchemaResource document : documents) {
            byUri.putIfAbsent(resolve(UriReference.parse(document.document), main.uri), document);
        }
        return new Place(schema, main);
    }

    /** The place of a subschema of a resource, which differs in its resource if the subschema has an id. */
    Place placeOf(JsonNode json, SchemaResource enclosing) {
        return new Place(json, byRoot.getOrDefault(json, enclosing));
    }

    Optional<Place> find(UriReference reference, SchemaResource from) throws InvalidSchemaException {
        SchemaResource resource = reference.address().isEmpty() ? from : findResource(reference, from);
        if (resource == null) {
            return Optional.empty();
        }
        String fragment = reference.fragment();
        if (!fragment.isEmpty() && !fragment.startsWith("/")) {
            return Optional.ofNullable(resource.anchors.get(fragment)).map(json -> placeOf(json, resource));
        }
        Place place = new Place(resource.root, resource);
        for (JsonPointer rest = JsonPointer.compile(fragment); !rest.matches(); rest = rest.tail()) {
            JsonNode json = place.json();
            place = placeOf(
                    json.isArray() ? json.path(rest.getMatchingIndex()) : json.path(rest.getMatchingProperty()),
                    place.resource());
        }
        return place.json().isObject() || place.json().isBoolean() ? Optional.of(place) : Optional.empty();
    }

    /** A document's own ids come first, so that two versions of one schema can refer to each other's parts. */
    private @Nullable SchemaResource findResource(UriReference reference, SchemaResource from)
            throws InvalidSchemaException {
        String uri = resolve(reference, from.uri);
        SchemaResource found =
                byDocumentAndUri.getOrDefault(from.document, Map.of()).get(uri);
        found = found != null ? found : byName.get(uri);
        found = found != null ? found : byName.get(reference.address());
        found = found != null ? found : byUri.get(uri);
        if (found != null) {
            return found;
        }
        Optional<String> builtIn = MetaSchemas.text(uri);
        return builtIn.isEmpty() ? null : addDocument(uri, jsonText.readSchema(builtIn.get(), uri), Draft.DEFAULT);
    }

    private SchemaResource addDocument(String name, JsonNode json, Draft inherited) throws InvalidSchemaException {
        Draft draft = draftOf(json, inherited);
        String address = UriReference.parse(name).address();
        SchemaResource resource = addResource(resolve(idOf(json, draft), address), json, draft, name);
        byName.putIfAbsent(address, resource);
        addAnchorsAndSubschemas(json, resource);
        return resource;
    }

    private SchemaResource addResource(String uri, JsonNode json, Draft draft, String document) {
        SchemaResource resource = new SchemaResource(uri, json, draft, document);
        if (json.isObject()) {
            byRoot.put(json, resource);
        }
        byDocumentAndUri.computeIfAbsent(document, _ -> new HashMap<>()).putIfAbsent(uri, resource);
        byUri.putIfAbsent(uri, resource);
        return resource;
    }

    /** Unknown keywords are searched too, because a JSON pointer can make a schema of their values. */
    private void addAnchorsAndSubschemas(JsonNode json, SchemaResource resource) throws InvalidSchemaException {
        addAnchors(json, resource);
        for (Map.Entry<String, JsonNode> keyword : json.properties()) {
            JsonNode value = keyword.getValue();
            if (!DATA_KEYWORDS.contains(keyword.getKey())) {
                boolean several = value.isArray() || KEYWORDS_WITH_NAMES.contains(keyword.getKey());
                for (JsonNode subschema : several ? value : List.of(value)) {
                    if (subschema.isObject()) {
                        addAnchorsAndSubschemas(subschema, resourceOf(subschema, resource));
                    }
                }
            }
        }
    }

    private SchemaResource resourceOf(JsonNode json, SchemaResource enclosing) throws InvalidSchemaException {
        UriReference id = idOf(json, enclosing.draft);
        boolean ignored = json.has("$ref") && !enclosing.draft.isAtLeast(Draft.V2019);
        if (id.address().isEmpty() || ignored) {
            return enclosing;
        }
        String uri = resolve(id, enclosing.uri);
        return uri.equals(enclosing.uri)
                ? enclosing
                : addResource(uri, json, draftOf(json, enclosing.draft), enclosing.document);
    }

    private static void addAnchors(JsonNode json, SchemaResource resource) {
        String fragment = idOf(json, resource.draft).fragment();
        if (!fragment.isEmpty()) {
            resource.anchors.putIfAbsent(fragment, json);
        }
        if (json.path("$anchor").isTextual()) {
            resource.anchors.putIfAbsent(json.path("$anchor").asText(), json);
        }
        if (resource.draft == Draft.V2020 && json.path("$dynamicAnchor").isTextual()) {
            resource.anchors.putIfAbsent(json.path("$dynamicAnchor").asText(), json);
            resource.dynamicAnchors.putIfAbsent(json.path("$dynamicAnchor").asText(), json);
        }
        if (resource.draft == Draft.V2019
                && resource.root.path("$recursiveAnchor").booleanValue()) {
            resource.dynamicAnchors.putIfAbsent(SchemaResource.RECURSIVE_ANCHOR, resource.root);
        }
    }

    private static UriReference idOf(JsonNode json, Draft draft) {
        JsonNode id = json.path(draft.idKeyword());
        return UriReference.parse(id.isTextual() ? id.textValue() : "");
    }

    /** An unknown {@code $schema} is ignored. */
    private static Draft draftOf(JsonNode json, Draft inherited) {
        return Draft.named(json.path("$schema").asText()).orElse(inherited);
    }

    private String resolve(UriReference reference, String base) {
        budget.spend(base.length() / 4);
        return reference.resolveAgainst(base);
    }

    /** A document, or a subschema with an {@code $id}: what the part of a {@code $ref} before its fragment names. */
    static final class SchemaResource {
        /** The name under which {@code $recursiveAnchor} is a dynamic anchor. */
        static final String RECURSIVE_ANCHOR = "";

        final String uri;
        final JsonNode root;
        final Draft draft;
        /** The name of the reference that contains this resource; "" for the schema itself. */
        final String document;
        /** Includes the dynamic anchors. */
        final Map<String, JsonNode> anchors = new HashMap<>();

        final Map<String, JsonNode> dynamicAnchors = new HashMap<>();

        SchemaResource(String uri, JsonNode root, Draft draft, String document) {
            this.uri = uri;
            this.root = root;
            this.draft = draft;
            this.document = document;
        }
    }
}
