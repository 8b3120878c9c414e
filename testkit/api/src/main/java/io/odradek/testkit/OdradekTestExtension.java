package io.odradek.testkit;

import java.util.Optional;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Implements {@link OdradekTest}: delegates to one {@link OdradekExtension} for each annotated class or test. */
final class OdradekTestExtension
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, ParameterResolver {
    private static final Namespace NAMESPACE = Namespace.create(OdradekTestExtension.class);

    @Override
    public void beforeAll(ExtensionContext context) {
        delegate(context).ifPresent(extension -> extension.beforeAll(context));
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        delegate(context).ifPresent(extension -> extension.beforeEach(context));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        delegate(context).ifPresent(extension -> extension.afterEach(context));
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == OdradekCluster.class;
    }

    @Override
    public OdradekCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return delegate(context)
                .orElseThrow(() -> new ParameterResolutionException("With @OdradekTest(perTest = true), a cluster"
                        + " exists only during a test. Take it as a parameter of the test or of a @BeforeEach method."))
                .resolveParameter(parameter, context);
    }

    /** Follows the nearest annotation. Empty if that asks for a cluster per test, and no test is running. */
    private static Optional<OdradekExtension> delegate(ExtensionContext context) {
        for (var owner = context; owner != null; owner = owner.getParent().orElse(null)) {
            OdradekTest annotation = AnnotationSupport.findAnnotation(owner.getElement(), OdradekTest.class)
                    .orElse(null);
            if (annotation == null) {
                continue;
            }
            if (annotation.perTest() || owner.getTestMethod().isPresent()) {
                return context.getTestMethod().map(test -> extensionOf(context, annotation));
            }
            return Optional.of(extensionOf(classOf(owner), annotation));
        }
        return Optional.empty();
    }

    /** The invocations of a parameterized class are child contexts with the same element. They share a cluster. */
    private static ExtensionContext classOf(ExtensionContext context) {
        return context.getParent()
                .filter(parent -> parent.getElement().equals(context.getElement()))
                .orElse(context);
    }

    private static synchronized OdradekExtension extensionOf(ExtensionContext scope, OdradekTest annotation) {
        // By id, because a store also returns the values of its ancestors.
        Store store = scope.getStore(NAMESPACE);
        OdradekExtension extension = store.get(scope.getUniqueId(), OdradekExtension.class);
        if (extension == null) {
            extension = OdradekExtension.of(builder(annotation));
            store.put(scope.getUniqueId(), extension);
        }
        return extension;
    }

    private static OdradekCluster.Builder builder(OdradekTest annotation) {
        var builder = OdradekCluster.builder().brokers(annotation.brokers());
        if (annotation.ports().length > 0) {
            builder.ports(annotation.ports());
        }
        for (String topic : annotation.topics()) {
            builder.topic(topic, annotation.partitions());
        }
        for (String setting : annotation.config()) {
            String[] parts = setting.split("=", 2);
            if (parts.length < 2) {
                throw new IllegalArgumentException(
                        "The config '" + setting + "' of @OdradekTest must have the form key=value");
            }
            builder.config(parts[0], parts[1].strip());
        }
        if (!annotation.sasl().isBlank()) {
            builder.sasl(annotation.sasl());
        }
        if (annotation.schemaRegistry()) {
            builder.schemaRegistry();
        }
        return annotation.tls() ? builder.tls() : builder;
    }
}
