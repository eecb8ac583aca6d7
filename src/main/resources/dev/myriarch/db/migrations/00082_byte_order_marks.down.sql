DROP TRIGGER add_byte_order_mark ON gitops_files;
DROP FUNCTION add_byte_order_mark, missing_byte_order_mark;
