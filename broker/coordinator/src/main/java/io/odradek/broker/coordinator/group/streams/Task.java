package io.odradek.broker.coordinator.group.streams;

/** A stream task: one partition of each topic that a subtopology reads. */
record Task(String subtopology, int partition) implements Comparable<Task> {
    @Override
    public int compareTo(Task other) {
        int byName = subtopology.compareTo(other.subtopology);
        return byName != 0 ? byName : Integer.compare(partition, other.partition);
    }
}
