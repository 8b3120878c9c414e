package io.odradek.http.server;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Finds the route of a request. If several paths match, the route that was listed first wins. Immutable. */
public final class Router {
    record Match(Route route, Map<String, String> parameters) {}

    private record Template(Route route, List<String> segments) {
        boolean matches(List<String> path) {
            for (int i = 0; i < segments.size(); i++) {
                String segment = segments.get(i);
                if (isParameter(segment) ? path.get(i).isEmpty() : !segment.equals(path.get(i))) {
                    return false;
                }
            }
            return true;
        }

        Map<String, String> parameters(List<String> path) {
            Map<String, String> parameters = new HashMap<>();
            for (int i = 0; i < segments.size(); i++) {
                String segment = segments.get(i);
                if (isParameter(segment)) {
                    parameters.put(segment.substring(1, segment.length() - 1), path.get(i));
                }
            }
            return parameters;
        }

        private static boolean isParameter(String segment) {
            return segment.startsWith("{");
        }
    }

    private final Map<Integer, List<Template>> templatesByLength = new HashMap<>();
    private final ErrorFormat errors;

    /** Errors have Confluent's form, and {@code errorMediaType} unless a JSON type has been negotiated. */
    public Router(List<Route> routes, String errorMediaType) {
        this(routes, ErrorFormat.confluent(errorMediaType));
    }

    public Router(List<Route> routes, ErrorFormat errors) {
        this.errors = errors;
        Set<String> shapes = new HashSet<>();
        for (Route route : routes) {
            List<String> segments = RequestTarget.segments(route.path());
            if (!shapes.add(route.method() + " " + String.join("/", segments).replaceAll("\\{\\w+}", "{}"))) {
                throw new IllegalArgumentException("Two routes serve " + route.method() + " " + route.path());
            }
            templatesByLength
                    .computeIfAbsent(segments.size(), _ -> new ArrayList<>())
                    .add(new Template(route, segments));
        }
    }

    ErrorFormat errors() {
        return errors;
    }

    Match match(String method, String rawPath) {
        List<String> path = RequestTarget.segments(rawPath);
        Set<String> allowed = new TreeSet<>();
        for (Template template : templatesByLength.getOrDefault(path.size(), List.of())) {
            if (template.matches(path)) {
                Route route = template.route();
                boolean servesHead = route.method().equals("GET") && !route.streaming();
                if (route.method().equals(method) || (servesHead && method.equals("HEAD"))) {
                    return new Match(route, template.parameters(path));
                }
                allowed.add(route.method());
            }
        }
        if (allowed.isEmpty()) {
            throw new HttpError(404, "There is no resource at " + HttpError.quote(rawPath) + ".");
        }
        String methods = String.join(", ", allowed);
        if (method.equals("OPTIONS")) {
            Route options = Route.of("listMethods", method, rawPath, new Access.Authenticated())
                    .produces(List.of("text/plain"))
                    .to(exchange -> {
                        if (exchange.header("Origin").isPresent()) {
                            throw new HttpError(403, "Cross-origin requests are not granted.");
                        }
                        return Reply.text(methods);
                    });
            return new Match(options, Map.of());
        }
        throw new HttpError(
                        405,
                        "Method " + HttpError.quote(method) + " is not allowed for " + HttpError.quote(rawPath)
                                + "; use " + methods + ".")
                .withHeader("Allow", methods);
    }
}
