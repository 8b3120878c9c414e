package io.odradek.broker.validation;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.batch.BatchRules;
import io.odradek.log.batch.Packing;
import java.nio.ByteBuffer;

/**
 * One partition's produced records, with the topic's configs at their arrival.
 *
 * @param records not changed or released until the outcome is delivered
 * @param timeoutNanos how long it may take to reach a verdict
 */
public record ValidationRequest(
        PartitionKey key,
        String topic,
        TopicValidation validation,
        BatchRules rules,
        Packing packing,
        ByteBuffer records,
        long timeoutNanos) {}
