DROP TABLE fleet_marks;
