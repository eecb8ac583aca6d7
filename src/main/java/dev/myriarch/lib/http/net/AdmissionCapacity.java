package dev.myriarch.lib.http.net;

/** How many new agents would be admitted now. A query takes nothing, and must not block. */
public interface AdmissionCapacity {
    int total();

    /**
     * @param clientKey see {@link ClientKey}
     */
    int forClient(String clientKey);
}
