package dev.myriarch.myrctl.fix;

/** A blueprint gives an exporter a persistent queue, for all of its agents or for some. */
public record StoredQueue(String blueprint, String exporter) {}
