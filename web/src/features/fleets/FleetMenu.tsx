import { useQuery } from '@tanstack/react-query';
import { fleetHistoryQuery, promotionQuery } from '../../shared/api/queries/fleets';
import type { FleetDetail } from '../../shared/api/types';
import { useActions } from '../../shared/recovery/useActions';
import { MoreMenu } from '../../shared/ui/Menu';

/** The actions on a whole fleet. Those on a commit are on its page, and in the next step. */
export function FleetMenu({ detail }: { detail: FleetDetail }) {
  const fleet = detail.fleet.name;
  const { button, dialog } = useActions();
  const promotions = useQuery(promotionQuery(fleet)).data?.waiting ?? [];
  const waiting = (useQuery(fleetHistoryQuery(fleet)).data?.items ?? [])
    .map(({ title }) => title)
    .filter(({ revision }) => promotions.some((each) => each.revision === revision));
  return (
    <>
      <MoreMenu>
        {button({ kind: 'revert', fleet, revision: detail.status.pin?.revision })}
        {detail.status.pin && button({ kind: 'unpin', fleet })}
        {waiting.length > 0 && button({ kind: 'skip_soak', fleet, waiting })}
        {!detail.status.revisionStatus?.well && button({ kind: 'accept_failures', fleet })}
      </MoreMenu>
      {dialog}
    </>
  );
}
