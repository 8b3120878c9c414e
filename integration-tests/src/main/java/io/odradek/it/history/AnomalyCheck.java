package io.odradek.it.history;

import java.util.List;

/** Finds the violations of one guarantee in a history. */
interface AnomalyCheck {
    List<Anomaly> find(History history, Observations observations);
}
