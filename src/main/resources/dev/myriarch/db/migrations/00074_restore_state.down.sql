DROP TABLE restore_state;
DROP FUNCTION restore_state_identify;
