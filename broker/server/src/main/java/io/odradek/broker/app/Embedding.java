package io.odradek.broker.app;

import io.odradek.broker.net.NetworkInterceptor;
import io.odradek.broker.schemas.runtime.SchemaClassLoader;
import io.odradek.broker.schemas.runtime.SchemaModules;
import io.odradek.common.http.Authenticator;
import io.odradek.log.io.Disk;
import io.odradek.wire.runtime.InProcessControl;
import java.util.function.UnaryOperator;

/**
 * The environment of a node that runs inside another application's JVM. Only a Java caller can supply it: no setting,
 * system property or request does.
 *
 * @param control connects the cluster's brokers to its controller
 * @param httpInterceptor wraps the authenticator of each HTTP listener, which every request passes first
 */
public record Embedding(
        Disk disk,
        InProcessControl control,
        NetworkInterceptor network,
        SchemaModules.Libraries schemaLibraries,
        UnaryOperator<Authenticator> httpInterceptor) {
    /** An environment that takes the schema modules from the distribution. */
    public Embedding(Disk disk, InProcessControl control, NetworkInterceptor network) {
        this(disk, control, network, SchemaClassLoader::ofDistribution, UnaryOperator.identity());
    }

    /** An environment whose network is not intercepted. */
    public static Embedding of(Disk disk, InProcessControl control) {
        return new Embedding(disk, control, NetworkInterceptor.NONE);
    }
}
