package io.odradek.log.azure;

import static io.odradek.common.objectstore.StoreSetting.AZURE_ACCOUNT_KEY;
import static io.odradek.common.objectstore.StoreSetting.AZURE_ACCOUNT_NAME;
import static io.odradek.common.objectstore.StoreSetting.AZURE_CONNECTION_STRING;
import static io.odradek.common.objectstore.StoreSetting.AZURE_ENDPOINT;
import static io.odradek.common.objectstore.StoreSetting.AZURE_SAS_TOKEN;

import com.azure.core.http.jdk.httpclient.JdkHttpClientBuilder;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.blob.BlobServiceVersion;
import com.azure.storage.common.StorageSharedKeyCredential;
import com.azure.storage.common.policy.RequestRetryOptions;
import com.azure.storage.common.policy.RetryPolicyType;
import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import java.time.Duration;
import java.util.concurrent.Executor;

/** Configures the SDK's client. */
final class AzureClients {
    /** The callers retry. The SDK's own retry of a download fails with the JDK's HTTP client, and hides the status. */
    private static final RequestRetryOptions NO_RETRIES =
            new RequestRetryOptions(RetryPolicyType.FIXED, 1, (Duration) null, null, null, null);

    /** The SDK's default is its newest version, which reaches some regions and emulators months later. */
    private static final BlobServiceVersion API_VERSION = BlobServiceVersion.V2021_12_02;

    private AzureClients() {}

    /** @param executor runs the HTTP client's callbacks, which would otherwise share a small pool with the whole JVM */
    static BlobContainerClient create(ObjectStoreConfig config, String container, Executor executor) {
        Duration timeout = Duration.ofMillis(config.requestTimeoutMs());
        var http = new JdkHttpClientBuilder()
                .executor(executor)
                .connectionTimeout(timeout.dividedBy(2).plusMillis(1))
                .writeTimeout(timeout)
                .responseTimeout(timeout)
                .readTimeout(timeout);
        var builder = new BlobServiceClientBuilder()
                .serviceVersion(API_VERSION)
                .httpClient(http.build())
                .addPolicy(new ResponseCheck())
                .retryOptions(NO_RETRIES);
        try {
            if (config.has(AZURE_CONNECTION_STRING)) {
                builder.connectionString(config.get(AZURE_CONNECTION_STRING));
            } else if (config.has(AZURE_SAS_TOKEN)) {
                builder.endpoint(config.get(AZURE_ENDPOINT)).sasToken(config.get(AZURE_SAS_TOKEN));
            } else {
                builder.endpoint(config.get(AZURE_ENDPOINT))
                        .credential(new StorageSharedKeyCredential(
                                config.get(AZURE_ACCOUNT_NAME), config.get(AZURE_ACCOUNT_KEY)));
            }
            return builder.buildClient().getBlobContainerClient(container);
        } catch (RuntimeException _) {
            // The SDK's message may quote the credential.
            throw new ObjectStoreException(
                    Kind.MISCONFIGURED, "The Azure SDK refuses " + AzureErrors.credentials(config));
        }
    }
}
