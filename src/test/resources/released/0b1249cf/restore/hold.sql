DELETE FROM public.restore_state;
INSERT INTO public.restore_state (installation, reviewed_at, ticks, ticked_at, server_hosts, timeline, row_identity, held_at, evidence) VALUES ('f7d9c5b5-d6e5-409d-8ea0-a2b1bbcc6750', '1970-01-01 00:00:00+00', 8, '2027-01-04 15:45:35.824818+00', '', 0, '17679/760', '2027-01-04 15:46:20.580766+00', 'EARLIER_STATE');
