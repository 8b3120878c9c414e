package io.odradek.log.s3;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.objectstore.StoreSetting;
import io.odradek.common.objectstore.runtime.ObjectStores;
import java.util.HashMap;
import java.util.Map;

/** Opens S3 stores on a loopback endpoint, with a region and credentials, so that the SDK looks nothing up. */
final class TestStores {
    static final String ACCESS_KEY = "testkey";
    static final String SECRET_KEY = "testsecret";
    static final String REGION = "us-east-1";

    static {
        System.setProperty("aws.disableEc2Metadata", "true");
    }

    private TestStores() {}

    static ObjectStore open(String endpoint, Map<StoreSetting, String> overrides) {
        ObjectStoreConfig config = config(endpoint, overrides);
        return ObjectStores.open(config, () -> new S3Store(config));
    }

    static ObjectStoreConfig config(String endpoint, Map<StoreSetting, String> overrides) {
        Map<String, String> properties = new HashMap<>(Map.of(
                StoreSetting.URL.key(), "s3://bucket",
                StoreSetting.ENDPOINT.key(), endpoint,
                StoreSetting.REGION.key(), REGION,
                StoreSetting.ACCESS_KEY_ID.key(), ACCESS_KEY,
                StoreSetting.SECRET_ACCESS_KEY.key(), SECRET_KEY));
        overrides.forEach((setting, value) -> properties.put(setting.key(), value));
        return new ObjectStoreConfig(properties);
    }
}
