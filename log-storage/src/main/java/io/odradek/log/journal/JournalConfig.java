package io.odradek.log.journal;

import java.util.UUID;

/**
 * The settings of a {@link Journal}.
 *
 * @param bytesMax {@code log.journal.bytes}; 0 disables the journal
 * @param firstTicket random, so that no ticket of a previous process is reused
 */
public record JournalConfig(int bytesMax, long firstTicket) {
    /**
     * Returns a copy with a ticket range specific to one log directory, so that a log that moves to another directory
     * does not find its ticket in use there.
     */
    public JournalConfig of(UUID directory) {
        return new JournalConfig(
                bytesMax, firstTicket ^ directory.getMostSignificantBits() ^ directory.getLeastSignificantBits());
    }
}
