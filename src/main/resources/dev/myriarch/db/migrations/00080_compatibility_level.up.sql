-- Keeps releases up to 0.6.0 from starting, because they misread what later replicas store.
-- Rolling update: not compatible, but only for releases up to 0.6.0. Release 0.7.0 has schema level 79 and still runs.
-- Compatibility level: raised to 00079

UPDATE schema_compat SET min_binary_schema = 79;
