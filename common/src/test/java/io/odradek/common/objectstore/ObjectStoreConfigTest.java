package io.odradek.common.objectstore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ObjectStoreConfigTest {
    /** Parses {@code KEY=VALUE;...}, where {@code ~} stands for {@code remote.log.storage.}. */
    private static ObjectStoreConfig config(String text) {
        Map<String, String> properties = new HashMap<>();
        for (String line : text.replace("~", "remote.log.storage.").split(";", -1)) {
            properties.put(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
        }
        return new ObjectStoreConfig(properties);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ~url=s3://bucket                                                  | s3://bucket
            ~url=\u00a0 S3://bucket//a/ b /                                   | s3://bucket/a/b
            ~url=file:///mnt/my store/                                        | /mnt/my store
            ~url=/mnt/store/;rsm.config.dir=/other                            | /mnt/store
            log.dirs= /data/a , /data/b;~url=                                 | /data/a/.tiered-storage
            log.dir=/data                                                     | /data/.tiered-storage
            rsm.config.dir=/tmp/remote;rsm.config.delete.on.start=false       | /tmp/remote
            rsm.config.storage.root=/mnt;rsm.config.key.prefix=demo/          | /mnt/demo
            rsm.config.storage.s3.bucket.name=s3://bucket/a/;rsm.config.key.prefix=/b | s3://bucket/a/b
            ~url=AZ://logs/a/;~azure.account.name=Mine;~azure.account.key="a2V5" | azure://logs/a
            rsm.config.storage.azure.container.name=logs;rsm.config.storage.azure.account.name=mine;rsm.config.storage.azure.sas.token=?sv=1&sig=x;rsm.config.key.prefix=a | azure://logs/a
            ~manager.impl.prefix=my.;my.storage.s3.bucket.name=bucket         | s3://bucket
            """)
    void understandsLocationsAsPeopleTypeThem(String properties, String location) {
        assertEquals(location, config(properties).location().toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ENDPOINT      | minio:9000/                   | https://minio:9000
            ENDPOINT      | HTTP://127.0.0.1:9000/bucket/ | http://127.0.0.1:9000
            ENDPOINT      | https://host/storage/v1/s3    | https://host/storage/v1/s3
            REGION        | EU-West-1                     | eu-west-1
            STORAGE_CLASS | standard-ia                   | STANDARD_IA
            ENCRYPTION    | aes256                        | AES256
            ENCRYPTION    | SSE-KMS                       | aws:kms
            """)
    void normalizesValues(StoreSetting setting, String typed, String normalized) {
        assertEquals(
                normalized,
                config("~url=s3://bucket;" + setting.key() + "=" + typed).get(setting));
    }

    @ParameterizedTest
    @CsvSource({"RegionOne, RegionOne", "EU-West-1, eu-west-1"})
    void keepsTheCaseOfAnotherVendorsRegion(String typed, String normalized) {
        assertEquals(
                normalized,
                config("~url=s3://bucket;~s3.endpoint=host;~s3.region=" + typed).get(StoreSetting.REGION));
    }

    @Test
    void readsAivensConfigurationUnmodified() {
        ObjectStoreConfig config = config(String.join(
                ";",
                "~manager.class.name=io.aiven.kafka.tieredstorage.RemoteStorageManager",
                "~manager.class.path=/opt/core/*:/opt/s3/*",
                "rsm.config.chunk.size=4194304",
                "rsm.config.fetch.chunk.cache.class=io.aiven.kafka.tieredstorage.fetch.cache.DiskChunkCache",
                "rsm.config.encryption.enabled=false",
                "rsm.config.encryption.key.pair.id=unused",
                "rsm.config.storage.backend.class=io.aiven.kafka.tieredstorage.storage.s3.S3Storage",
                "rsm.config.storage.s3.bucket.name=bucket",
                "rsm.config.storage.s3.endpoint.url=http://minio:9000",
                "rsm.config.storage.s3.api.call.timeout=5000",
                "rsm.config.storage.aws.access.key.id=id",
                "rsm.config.storage.aws.secret.access.key=secret\r"));

        assertEquals("secret", config.get(StoreSetting.SECRET_ACCESS_KEY));
        assertEquals("true", config.get(StoreSetting.PATH_STYLE));
        assertEquals(5000, config.requestTimeoutMs());
        assertEquals("rsm.config.storage.s3.endpoint.url", config.keyOf(StoreSetting.ENDPOINT));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ~manager.class.name=com.example.Manager                              | manager.class.name
            rsm.config.storage.backend.class=io.aiven.kafka.tieredstorage.storage.gcs.GcsStorage | storage.backend.class
            rsm.config.storage.backend.class=io.aiven.kafka.tieredstorage.storage.s3.S3Storage   | s3.bucket.name
            rsm.config.storage.azure.account.key=hunter2                         | azure.account.key
            rsm.config.encryption.enabled=TRUE                                   | encryption.enabled
            rsm.config.encryption.key.pair.id=a                                  | key.pair.id
            rsm.config.storage.s3.sse.customer.key=hunter2                       | sse.customer.key
            rsm.config.storage.aws.certificate.check.enabled=false               | certificate.check
            ~manager.impl.prefix=my.;rsm.config.encryption.enabled=true          | encryption.enabled
            rsm.config.dir=/a;rsm.config.storage.s3.bucket.name=bucket           | rsm.config.dir
            ~url=bucket                                                          | s3://BUCKET
            ~url=gs://bucket                                                     | s3://BUCKET
            ~url=s3://id:hunter2@bucket/a                                        | storage.url
            ~url=s3://bucket/../a                                                | storage.url
            ~url=s3://logs--usw2-az1--x-s3/a                                     | directory bucket
            ~url=file://host/a                                                   | storage.url
            ~s3.bucket=bucket                                                    | s3.bucket
            ~s3.endpoint=minio:9000                                              | s3.endpoint
            ~url=/mnt;~s3.server.side.encryption=AES256                          | side.encryption
            ~url=s3://bucket;~s3.endpoint=https://id:hunter2@host                | s3.endpoint
            ~url=s3://bucket;~s3.secret.access.key=hunter2                       | access.key.id
            ~url=s3://bucket;~s3.access.key.id=a;~s3.secret.access.key=${env:X}  | config.providers
            ~url=s3://bucket;~s3.storage.class=glacier                           | storage.class
            ~url=s3://bucket;~s3.server.side.encryption=AES256;~s3.kms.key.id=k  | kms.key.id
            ~url=s3://bucket;~s3.credentials.provider.class=com.example.Mine     | provider.class
            ~url=azure://logs;~azure.account.name=mine                           | exactly one of
            ~url=azure://logs;~azure.account.key=hunter2=                        | azure.account.name
            ~url=azure://logs;~azure.account.name=mine;~azure.account.key=hunter2! | Base64
            ~url=azure://logs;~azure.account.name=hunter2==;~azure.account.key=mine | azure.account.name
            ~url=azure://logs;~azure.account.name=a.b;~azure.account.key=hunter2= | azure.account.name
            ~url=azure://logs;~azure.account.name=mine;~azure.sas.token=https://h/?sig=hunter2 | after '?'
            ~url=azure://logs;~azure.connection.string=hunter2                   | connection.string
            ~url=azure://logs;~azure.connection.string=AccountKey=hunter2;~azure.endpoint=h | remove remote.log.storage.azure.endpoint
            ~url=azure://logs;~azure.sas.token=sig=a;~azure.endpoint=https://h/?sig=hunter2 | azure.endpoint
            ~url=azure://logs;~azure.acount.name=mine                            | acount.name
            ~url=azure://logs;~azure.connection.string=AccountKey=hunter2;~s3.region=auto | s3.region
            ~url=azure://My_Logs                                                 | lower-case
            ~url=https://mine.blob.core.windows.net/logs?sig=hunter2             | storage account belongs
            ~url=abfss://logs@mine.dfs.core.windows.net/a                        | storage account belongs
            ~url=s3://bucket;~azure.account.key=hunter2                          | azure.account.key
            ~request.timeout.ms=30s                                              | request.timeout.ms
            """)
    void refusesWithTheKeyAndWithoutSecrets(String properties, String expected) {
        String message = assertThrows(ObjectStoreException.class, () -> config(properties))
                .toString();
        assertTrue(message.contains(expected), message);
        assertFalse(message.contains("hunter2"), message);
    }
}
