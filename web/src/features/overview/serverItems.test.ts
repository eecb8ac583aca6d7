import { expect, it } from 'vitest';
import { certificateItems, channelItems, restoreItems } from './serverItems';

it('warns of the certificate from a week before it expires', () => {
  const tones = (end?: string) =>
    certificateItems(end, Date.parse('2026-05-10')).map(({ tone }) => tone);
  expect(tones()).toEqual([]);
  expect(tones('2026-05-18')).toEqual([]);
  expect(tones('2026-05-16')).toEqual(['attention']);
  expect(tones('2026-05-09')).toEqual(['failed']);
});

it('names the channels that are failing', () => {
  const items = channelItems([{ name: 'on-call', problem: 'refused' }]);
  expect(items.map(({ text }) => text)).toEqual(['Notifications to on-call are failing']);
});

it('lists a restore hold, but not a stop that an operator chose', () => {
  expect(restoreItems({ enabled: true, restoreHold: true })).toHaveLength(1);
  expect(restoreItems({ enabled: true })).toEqual([]);
});
