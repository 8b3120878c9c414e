package io.odradek.log.journal;

/**
 * @param bytesMax {@code log.journal.bytes}; with 0 nothing is written to a journal
 * @param firstTicket random, so that no ticket of an earlier process is given out again
 */
public record JournalConfig(int bytesMax, long firstTicket) {}
