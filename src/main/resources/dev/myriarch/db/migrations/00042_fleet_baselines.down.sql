DROP TABLE kept_files, kept_revisions, fleet_baselines;
