DROP TABLE fleet_histories;
