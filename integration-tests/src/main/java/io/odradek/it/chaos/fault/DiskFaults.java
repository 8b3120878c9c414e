package io.odradek.it.chaos.fault;

import io.odradek.it.chaos.environment.ChaosEnvironment;
import io.odradek.it.chaos.environment.ChaosNode;

/** Disk faults: a disk that is full, hung or slow, replaced by a blank one, or restored from an older copy. */
final class DiskFaults {
    private DiskFaults() {}

    /** What is wrong with the disk. */
    enum DiskCondition {
        FULL,
        STUCK,
        SLOW
    }

    /** One node's disk is full, hung or slow for a while. */
    record ImpairedDisk(FaultTargets targets, ChaosNode node, DiskCondition condition) implements Fault {
        @Override
        public String target() {
            return "node " + node.id();
        }

        @Override
        public void begin() {
            targets.reserve(node);
            ChaosEnvironment environment = targets.environment();
            switch (condition) {
                case FULL -> environment.fillDisk(node.id());
                case STUCK -> environment.hangDisk(node.id());
                case SLOW -> environment.slowDisk(node.id());
            }
        }

        @Override
        public void end() {
            ChaosEnvironment environment = targets.environment();
            switch (condition) {
                case FULL -> environment.freeDisk(node.id());
                case STUCK, SLOW -> environment.unblockDisk(node.id());
            }
            targets.release(node);
        }
    }

    /** A node is killed and restarts with a blank disk. */
    record ReplacedDisk(FaultTargets targets, ChaosNode node) implements Fault {
        @Override
        public String target() {
            return "node " + node.id();
        }

        @Override
        public void begin() {
            targets.reserve(node);
            targets.markDown(node);
            node.kill();
            targets.environment().replaceDisk(node.id());
        }

        @Override
        public void end() {
            targets.start(node);
            targets.release(node);
        }
    }

    /**
     * A node is killed, restarts and serves for a while, is killed again, and restarts with its disk as it was at the
     * first kill.
     */
    record RestoredDisk(FaultTargets targets, ChaosNode node) implements Fault {
        @Override
        public String target() {
            return "node " + node.id();
        }

        @Override
        public void begin() {
            targets.reserve(node);
            targets.markDown(node);
            node.kill();
            targets.environment().backUpDisk(node.id());
            targets.start(node);
        }

        @Override
        public void end() {
            targets.markDown(node);
            node.kill();
            targets.environment().restoreDisk(node.id());
            targets.start(node);
            targets.release(node);
        }
    }
}
