export function NotMonitored() {
  return (
    <p>
      <strong>Data flow is not monitored.</strong> A running collector reports rates and errors once{' '}
      <code>{'selfTelemetry: {enabled: true}'}</code> in its Fleet has rolled out, and if it has its
      token in <code>MYRIARCH_ENROLLMENT_TOKEN</code>.
    </p>
  );
}
