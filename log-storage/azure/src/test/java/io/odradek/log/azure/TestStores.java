package io.odradek.log.azure;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.objectstore.StoreSetting;
import io.odradek.common.objectstore.runtime.ObjectStores;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Opens Azure stores on a loopback endpoint, with a static key. */
final class TestStores {
    static final String ACCOUNT = "testaccount";
    static final String KEY = "dGVzdHNlY3JldA==";

    private TestStores() {}

    static ObjectStore open(String endpoint, Map<StoreSetting, String> overrides) {
        ObjectStoreConfig config = config(endpoint, overrides);
        return ObjectStores.open(config, () -> new AzureStore(config));
    }

    static ObjectStoreConfig config(String endpoint, Map<StoreSetting, String> overrides) {
        Map<StoreSetting, String> settings = new EnumMap<>(Map.of(
                StoreSetting.URL, "azure://container",
                StoreSetting.AZURE_ENDPOINT, endpoint,
                StoreSetting.AZURE_ACCOUNT_NAME, ACCOUNT,
                StoreSetting.AZURE_ACCOUNT_KEY, KEY));
        settings.putAll(overrides);
        return new ObjectStoreConfig(
                settings.keySet().stream().collect(Collectors.toMap(StoreSetting::key, settings::get)));
    }
}
