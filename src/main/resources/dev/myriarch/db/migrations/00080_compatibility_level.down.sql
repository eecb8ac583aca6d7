UPDATE schema_compat SET min_binary_schema = 1;
