package io.odradek.common.objectstore;

import static io.odradek.common.objectstore.StoreProperties.refusal;
import static io.odradek.common.objectstore.StoreSetting.AZURE_ACCOUNT_KEY;
import static io.odradek.common.objectstore.StoreSetting.AZURE_ACCOUNT_NAME;
import static io.odradek.common.objectstore.StoreSetting.AZURE_CONNECTION_STRING;
import static io.odradek.common.objectstore.StoreSetting.AZURE_ENDPOINT;
import static io.odradek.common.objectstore.StoreSetting.AZURE_SAS_TOKEN;

import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates the settings of Azure Blob Storage. No message shows a credential. */
final class AzureSettings {
    private AzureSettings() {}

    /** Returns the values that change. Without a connection string, there is then an endpoint. */
    static Map<StoreSetting, String> normalize(StoreProperties properties, String container) {
        List<StoreSetting> credentials = Stream.of(AZURE_ACCOUNT_KEY, AZURE_SAS_TOKEN, AZURE_CONNECTION_STRING)
                .filter(setting -> properties.has(properties.keyOf(setting)))
                .toList();
        if (credentials.size() != 1) {
            throw refusal("Azure Blob Storage needs exactly one of %s, %s and %s. Managed identities are not supported."
                    .formatted(
                            properties.keyOf(AZURE_ACCOUNT_KEY),
                            properties.keyOf(AZURE_SAS_TOKEN),
                            properties.keyOf(AZURE_CONNECTION_STRING)));
        }
        StoreSetting credential = credentials.getFirst();
        String key = properties.keyOf(credential);
        properties.checkSecret(key);
        // The command line tool prints each of them in quotes.
        String secret = properties.get(key).replaceFirst("^([\"'])(.*)\\1$", "$2");
        Map<StoreSetting, String> values = new EnumMap<>(StoreSetting.class);
        switch (credential) {
            case AZURE_ACCOUNT_KEY -> values.put(credential, accountKey(key, secret));
            case AZURE_SAS_TOKEN -> values.put(credential, sasToken(key, secret));
            default -> values.put(credential, connectionString(properties, key, secret));
        }
        if (credential != AZURE_CONNECTION_STRING) {
            values.putAll(address(properties, credential, container));
        }
        return values;
    }

    /** The storage account's name, wherever the settings have it. */
    static String account(ObjectStoreConfig config) {
        if (config.has(AZURE_ACCOUNT_NAME)) {
            return config.get(AZURE_ACCOUNT_NAME).toLowerCase(Locale.ROOT);
        }
        Matcher named = Pattern.compile("(?:^|;)AccountName=([a-z0-9]+)|://([a-z0-9]+)\\.(?:privatelink\\.)?blob\\.")
                .matcher(config.get(AZURE_CONNECTION_STRING) + ";" + config.get(AZURE_ENDPOINT));
        return named.find() ? Objects.requireNonNullElse(named.group(1), named.group(2)) : "devstoreaccount1";
    }

    private static String accountKey(String key, String secret) {
        try {
            var _ = Base64.getDecoder().decode(secret);
            return secret;
        } catch (IllegalArgumentException _) {
            throw refusal(key + " is not in Base64: copy the key from the storage account's access keys.");
        }
    }

    private static String sasToken(String key, String secret) {
        String query = secret.replaceFirst("^\\?", "");
        if (!query.matches("([a-z]+=[^&?\\s]*&)*sig=[^&?\\s]+(&[a-z]+=[^&?\\s]*)*")) {
            throw refusal(key + " is not a SAS token: it must be the part of the URL after '?', with sig= in it.");
        }
        return query;
    }

    private static String connectionString(StoreProperties properties, String key, String secret) {
        for (StoreSetting setting : List.of(AZURE_ACCOUNT_NAME, AZURE_ENDPOINT)) {
            if (properties.has(properties.keyOf(setting))) {
                throw refusal("%s already names the account and its address: remove %s."
                        .formatted(key, properties.keyOf(setting)));
            }
        }
        if (!secret.matches("(.*;)?(AccountKey=.+|SharedAccessSignature=.+|UseDevelopmentStorage=true.*)")) {
            throw refusal(key + " is not a connection string with an AccountKey or a SharedAccessSignature.");
        }
        return secret;
    }

    private static Map<StoreSetting, String> address(
            StoreProperties properties, StoreSetting credential, String container) {
        String accountKey = properties.keyOf(AZURE_ACCOUNT_NAME);
        String endpointKey = properties.keyOf(AZURE_ENDPOINT);
        String account = properties.get(accountKey).toLowerCase(Locale.ROOT);
        if (account.isEmpty() && (credential == AZURE_ACCOUNT_KEY || !properties.has(endpointKey))) {
            throw refusal("%s needs %s.".formatted(properties.keyOf(credential), accountKey));
        }
        if (!account.matches("|[a-z0-9]{3,24}")) {
            // The value may be a key that was pasted into the wrong line.
            throw refusal(accountKey + " is not a storage account's name, which has 3 to 24 letters and digits.");
        }
        return Map.of(
                AZURE_ACCOUNT_NAME,
                account,
                AZURE_ENDPOINT,
                properties.has(endpointKey)
                        ? properties.endpoint(endpointKey, container)
                        : "https://" + account + ".blob.core.windows.net");
    }
}
