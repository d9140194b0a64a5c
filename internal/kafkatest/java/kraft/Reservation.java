// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkastorage;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A topic's reservation under IBM's published rule for Event Streams ("Reserved disk usage"). It is implemented
 * independently of the provider's code, so that tests can compare the two.
 *
 * @param bytes the reserved bytes, or null if unbounded
 */
record Reservation(BigInteger bytes) {
    static final Reservation UNBOUNDED = new Reservation(null);
    static final Reservation NOTHING = new Reservation(BigInteger.ZERO);

    /** The size of one partition of a compacted topic, regardless of its other settings. */
    private static final BigInteger COMPACTED = BigInteger.valueOf(1L << 30);

    boolean unbounded() {
        return bytes == null;
    }

    /** Returns the topic's share of a total, which is zero for an unbounded topic. */
    BigInteger counted() {
        return unbounded() ? BigInteger.ZERO : bytes;
    }

    /** Returns whether this reservation is larger than the previous one. */
    boolean raises(Reservation before) {
        if (before.unbounded()) {
            return false;
        }
        return unbounded() || bytes.compareTo(before.bytes) > 0;
    }

    /**
     * Returns the reservation of a number of partitions or replicas with these topic-level settings.
     *
     * @throws NumberFormatException when a size is not a number; the broker's own validation reports that better
     */
    static Reservation of(long copies, Map<String, String> settings) {
        BigInteger count = BigInteger.valueOf(copies);
        if (compactOnly(settings.get("cleanup.policy"))) {
            return new Reservation(COMPACTED.multiply(count));
        }
        BigInteger retention = size(settings, "retention.bytes");
        BigInteger segment = size(settings, "segment.bytes");
        BigInteger index = size(settings, "segment.index.bytes");
        if (retention.signum() < 0) {
            return UNBOUNDED;
        }
        if (segment.signum() <= 0) {
            throw new NumberFormatException("segment.bytes is not positive");
        }
        BigInteger segments = retention.divide(segment).add(BigInteger.ONE);
        BigInteger perPartition = retention.add(segment).add(index.shiftLeft(1).multiply(segments));
        return new Reservation(perPartition.multiply(count));
    }

    private static boolean compactOnly(String policy) {
        return Arrays.stream(policy.split(",")).map(String::trim).filter(p -> !p.isEmpty())
            .collect(Collectors.toSet()).equals(java.util.Set.of("compact"));
    }

    private static BigInteger size(Map<String, String> settings, String key) {
        return new BigInteger(settings.get(key).trim());
    }

    @Override
    public String toString() {
        return unbounded() ? "unbounded" : bytes.toString();
    }
}
