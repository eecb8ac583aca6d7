import { expect, it } from 'vitest';
import { findingPlot, valueText } from './findingPlot';

const at = (second: number) => new Date(second * 1_000).toISOString();

it('draws both lines on one scale, with a gap where no unchanged agent reported', () => {
  const series = [
    { at: at(0), changed: 100, control: 200 },
    { at: at(10), changed: 100 },
    { at: at(40), changed: 0, control: 150 },
  ];
  expect(findingPlot({ series, changedAt: at(20) })).toMatchObject({
    max: 200,
    changed: 'M0 50h0L25 50L100 100',
    control: 'M0 0h0M100 25h0',
    changeX: 50,
  });
});

it('gives much busier unchanged agents their own scale, except for a percentage', () => {
  const series = [
    { at: at(0), changed: 8, control: 80 },
    { at: at(10), changed: 2, control: 60 },
  ];
  expect(findingPlot({ series, unit: 'items_per_second' })).toMatchObject({
    max: 8,
    controlMax: 80,
    changed: 'M0 0h0L100 75',
    control: 'M0 0h0L100 25',
  });
  expect(findingPlot({ series, unit: 'percent' })).toMatchObject({
    max: 80,
    controlMax: undefined,
  });
});

it('draws a single point at zero', () => {
  expect(findingPlot({ series: [{ at: at(5), changed: 0 }] })).toMatchObject({
    changed: 'M0 100h0',
    control: '',
    changeX: undefined,
  });
});

it('writes values in the units that the text of a finding has', () => {
  expect(valueText(300 * 2 ** 20, 'bytes')).toBe('300 MiB');
  expect(valueText(0.0123, 'cores')).toBe('0.012 cores');
  expect(valueText(100, 'percent')).toBe('100 %');
});
