DELETE FROM public.restore_state;
INSERT INTO public.restore_state (installation, reviewed_at, ticks, ticked_at, server_hosts, timeline, row_identity, held_at, evidence) VALUES ('06ae8549-c1e4-4e23-b51e-c4f251efecd5', '1970-01-01 00:00:00+00', 7, '2027-01-10 00:45:20.111995+00', '', 0, '23872/5775', '2027-01-10 00:45:22.559271+00', 'EARLIER_STATE');
