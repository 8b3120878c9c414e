package io.odradek.it.history;

import java.util.List;

/** One promise and how to see that it was broken. */
interface AnomalyCheck {
    List<Anomaly> find(History history, Observations observations);
}
