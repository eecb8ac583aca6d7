package dev.myriarch.bench.scale;

/** Seconds of CPU, or such seconds per something. */
record Cpu(double server, double database) {
    double total() {
        return server + database;
    }

    Cpu minus(Cpu other) {
        return new Cpu(server - other.server, database - other.database);
    }

    Cpu per(double count) {
        return new Cpu(server / count, database / count);
    }
}
