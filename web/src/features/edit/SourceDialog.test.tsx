import { QueryClientProvider } from '@tanstack/react-query';
import { fireEvent, render, screen, waitFor } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { editQueryClient } from './queries';
import { SourceDialog } from './SourceDialog';

const SOURCES = {
  saved: [],
  lineReceivers: ['file_log/pods', 'syslog'],
  podReceivers: ['file_log/pods'],
  maxRecords: 10,
  maxBytes: 1000,
};

const type = (label: string, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } });

test.each([
  ['Detect', { namespace: 'shop', container: 'cart' }],
  ['syslog', { receiver: 'syslog' }],
])('only a receiver of pod logs gets the names: %s', async (receiver, expected) => {
  const posted: unknown[] = [];
  vi.stubGlobal('fetch', async (_: string, { body }: RequestInit) => {
    posted.push(JSON.parse(String(body)));
    return Response.json({ version: 2 });
  });
  render(
    <QueryClientProvider client={editQueryClient()}>
      <SourceDialog sources={SOURCES} source="paste" onChange={() => undefined} />
    </QueryClientProvider>,
  );
  type('Log lines or OTLP JSON', 'paid');
  type('Namespace', 'shop');
  type('Container', 'cart ');
  type('Receiver', receiver);
  expect(screen.queryByLabelText('Pod') !== null).toBe('container' in expected);
  fireEvent.click(screen.getByRole('button', { name: 'Preview' }));
  await waitFor(() => expect(posted).toEqual([{ kind: 'text', text: 'paid', ...expected }]));
});

test.each([
  [[0xff, 0xfe, 0xe4, 0], { encoding: 'utf-16le' }],
  [[0xfe, 0xff, 0, 0xe4], { encoding: 'utf-16be' }],
  [[0xef, 0xbb, 0xbf, 0xc3, 0xa4], {}],
])('decodes a file by its byte order mark: %j', async (bytes, expected) => {
  const posted: unknown[] = [];
  vi.stubGlobal('fetch', async (_: string, { body }: RequestInit) => {
    posted.push(JSON.parse(String(body)));
    return Response.json({ version: 2 });
  });
  render(
    <QueryClientProvider client={editQueryClient()}>
      <SourceDialog sources={SOURCES} source="file" onChange={() => undefined} />
    </QueryClientProvider>,
  );
  // The files of jsdom have no arrayBuffer.
  const file = { name: 'a.log', size: 5, arrayBuffer: async () => new Uint8Array(bytes).buffer };
  fireEvent.change(screen.getByLabelText('Log lines or OTLP JSON'), { target: { files: [file] } });
  fireEvent.click(screen.getByRole('button', { name: 'Preview' }));
  await waitFor(() =>
    expect(posted).toEqual([{ kind: 'text', text: 'ä', name: 'a.log', ...expected }]),
  );
});
