import { useMutation } from '@tanstack/react-query';
import { useId, useState } from 'react';
import { sizeText } from '../../shared/flow/bytes';
import { plural } from '../../shared/lib/numbers';
import { Dialog } from '../../shared/ui/Dialog';
import { EmptyState } from '../../shared/ui/EmptyState';
import { FormField } from '../../shared/ui/FormField';
import labelled from '../../shared/ui/labelled.module.css';
import { Choice } from '../../shared/ui/Menu';
import styles from './Edit.module.css';
import { EditForm } from './EditForm';
import { PodFields } from './PodFields';
import { useChange } from './queries';
import { TapSource } from './TapSource';
import type { EditState, PodNames } from './types';

const SOURCES = [
  { value: 'tap', label: 'Live tap', hint: 'Records from a running collector. Needs the server.' },
  { value: 'paste', label: 'Paste lines', hint: 'Log lines or OTLP JSON from the clipboard.' },
  { value: 'file', label: 'Open a file', hint: 'A log file or OTLP JSON on this machine.' },
  {
    value: 'saved',
    label: 'Saved sample',
    hint: 'The input of a pipeline test in the repository.',
  },
] as const;

export type Source = (typeof SOURCES)[number]['value'];

type Form = { sources: EditState['sources']; onClose: () => void };

export function SourceButtons({ onChoose }: { onChoose: (source: Source) => void }) {
  return (
    <>
      <EmptyState icon="receive" title="Load records to see what each step does to them">
        A collector on this machine processes them, and sends nothing to your backend.
      </EmptyState>
      <div className={styles.sources}>
        {SOURCES.map(({ value, label, hint }) => (
          <button key={value} type="button" onClick={() => onChoose(value)}>
            <strong>{label}</strong> <span className={styles.hint}>{hint}</span>
          </button>
        ))}
      </div>
    </>
  );
}

export function SourceDialog({
  sources,
  source,
  onChange,
}: {
  sources: EditState['sources'];
  source: Source | undefined;
  onChange: (source: Source | undefined) => void;
}) {
  const close = () => onChange(undefined);
  return (
    <Dialog title="Load records" wide open={source !== undefined} onClose={close}>
      <div className={styles.stack}>
        <Choice
          legend="Source"
          legendHidden
          value={source ?? 'paste'}
          options={SOURCES}
          onChange={onChange}
        />
        {source === 'tap' && <TapSource onClose={close} />}
        {source === 'saved' && <SavedSource sources={sources} onClose={close} />}
        {(source === 'paste' || source === 'file') && (
          <TextSource key={source} fromFile={source === 'file'} sources={sources} onClose={close} />
        )}
      </div>
    </Dialog>
  );
}

const DETECT = 'Detect';
const FORMATS: Record<string, 'lines' | 'otlp' | undefined> = {
  [DETECT]: undefined,
  'Log lines': 'lines',
  'OTLP JSON': 'otlp',
};

function TextSource({ fromFile, sources, onClose }: Form & { fromFile: boolean }) {
  const id = useId();
  const [pasted, setPasted] = useState('');
  const [file, setFile] = useState<File>();
  const [receiver, setReceiver] = useState(DETECT);
  const [format, setFormat] = useState(DETECT);
  const [pod, setPod] = useState<PodNames>({});
  const entered = receiver === DETECT ? sources.lineReceivers[0] : receiver;
  const isPodLog = FORMATS[format] !== 'otlp' && sources.podReceivers?.includes(entered ?? '');
  const load = useChange('records', onClose);
  const limit = sizeText(sources.maxBytes);
  const run = useMutation({
    mutationFn: async () => {
      const { size } = file ?? new Blob([pasted]);
      if (size > sources.maxBytes) {
        throw new Error(
          `That is ${sizeText(size)}, and the limit is ${limit}. Load a part, such as the output of tail.`,
        );
      }
      const content = file ? await contentOf(file) : { text: pasted };
      await load.mutateAsync({
        kind: 'text',
        ...content,
        name: file?.name,
        receiver: receiver === DETECT ? undefined : receiver,
        format: FORMATS[format],
        ...(isPodLog ? pod : {}),
      });
    },
  });
  return (
    <EditForm
      submit="Preview"
      run={run}
      incomplete={!file && !pasted.trim()}
      onClose={onClose}
      onSubmit={() => run.mutate()}
    >
      <div className={labelled.field}>
        <label htmlFor={id}>Log lines or OTLP JSON</label>
        {fromFile ? (
          <input id={id} type="file" onChange={(event) => setFile(event.target.files?.[0])} />
        ) : (
          <textarea
            id={id}
            ref={focusWhenOpened}
            rows={10}
            wrap="off"
            spellCheck={false}
            value={pasted}
            onChange={(event) => setPasted(event.target.value)}
          />
        )}
        <span className={labelled.hint}>
          Up to {plural(sources.maxRecords, 'record')} and {limit}.
        </span>
      </div>
      <div className={styles.pair}>
        <FormField
          label="Format"
          value={format}
          choices={Object.keys(FORMATS)}
          onChange={setFormat}
        />
        {sources.lineReceivers.length > 1 && (
          <FormField
            label="Receiver"
            hint="By default, lines enter a file or syslog receiver, and OTLP JSON an OTLP receiver."
            value={receiver}
            choices={[DETECT, ...sources.lineReceivers]}
            onChange={setReceiver}
          />
        )}
      </div>
      {isPodLog && <PodFields names={pod} onChange={setPod} />}
    </EditForm>
  );
}

/** A dialog focuses the element with this attribute, which React's `autoFocus` does not set. */
function focusWhenOpened(element: HTMLElement | null): void {
  element?.setAttribute('autofocus', '');
}

/** By the byte order mark. */
const UTF_16: Record<string, string> = { '255,254': 'utf-16le', '254,255': 'utf-16be' };

/** `File.text` would replace invalid bytes, and the preview would show records that no host has. */
async function contentOf(file: File): Promise<{ text: string; encoding?: string }> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const encoding = UTF_16[bytes.slice(0, 2).join()];
  try {
    return { text: new TextDecoder(encoding, { fatal: true }).decode(bytes), encoding };
  } catch {
    throw new Error(`${file.name} is not UTF-8 or UTF-16 text. Decompress or convert it first.`);
  }
}

function SavedSource({ sources, onClose }: Form) {
  const [name, setName] = useState(sources.saved[0]);
  const run = useChange('records', onClose);
  if (name === undefined) {
    return (
      <EmptyState icon="file" title="This fleet has no saved sample">
        <code>myrctl tap --save</code> writes one, and so does saving a change with a pipeline test.
      </EmptyState>
    );
  }
  return (
    <EditForm
      submit="Preview"
      run={run}
      onClose={onClose}
      onSubmit={() => run.mutate({ kind: 'saved', name })}
    >
      <FormField label="Sample" value={name} choices={sources.saved} onChange={setName} />
    </EditForm>
  );
}
