import { Link } from 'react-router';
import type { Rollout } from '../../shared/api/types';
import { sizeText } from '../../shared/flow/bytes';
import { countText, listText, percentText, plural } from '../../shared/lib/numbers';
import { sentence } from '../../shared/lib/sentence';
import { Panel } from '../../shared/ui/Panel';

/** What the rollout saves or adds in a day. Absent until agents have measured it. */
export function VolumePanel({ rollout }: { rollout: Rollout }) {
  const { volume, fleetName, counts } = rollout;
  if (!volume) return null;
  const { changeBytesPerDay: change, beforeBytesPerDay: before, unmeasuredExporters } = volume;
  const size = Math.abs(change ?? 0);
  return (
    <Panel
      title="Volume"
      note="uncompressed sizes"
      actions={
        <Link to={`/volume?fleet=${encodeURIComponent(fleetName)}`}>Volume of the fleet</Link>
      }
    >
      {volume.inputFell || volume.unconfirmed ? (
        <p>{sentence(volume.text)}</p>
      ) : (
        <p>
          <strong>
            {change === undefined
              ? 'No measurable change'
              : `${change < 0 ? 'Saves' : 'Adds'} ${sizeText(size)} a day`}
          </strong>{' '}
          ({change !== undefined && size < before && `${percentText(size, before)}, `}±{' '}
          {sizeText(volume.marginBytesPerDay)}): from {sizeText(before)} to{' '}
          {sizeText(volume.afterBytesPerDay)} a day at the same input, measured on{' '}
          {countText(volume.agents)} of {plural(Math.max(counts.total, volume.agents), 'agent')}.
          {unmeasuredExporters.length > 0 && ` Not measured: ${listText(unmeasuredExporters)}.`}
        </p>
      )}
    </Panel>
  );
}
