import template from './supervisor.yaml?raw';

/**
 * A complete configuration file for the OpAMP supervisor of the OpenTelemetry Collector.
 * The supervisor connects over WebSocket to ws and wss addresses and polls http and https ones.
 * SupervisorFilesTest holds the file equal to the installers' template.
 */
export function supervisorConfig(opampUrl: string): string {
  return template.replace('@@ENDPOINT@@', () => opampUrl.replaceAll("'", "''"));
}
