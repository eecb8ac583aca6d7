import { serverUrl } from '../lib/base';
import { noteServerTime } from '../lib/clock';
import { ApiError, problemOf, unreachable } from './problem';
import type { paths } from './schema';
import { currentCsrfToken, isSignedOut, markSignedOut } from './session';

type Method = 'get' | 'post' | 'patch' | 'delete';
type PathsWith<M extends Method> = {
  [P in keyof paths]: paths[P][M] extends { responses: unknown } ? P : never;
}[keyof paths];
type Operation<P extends keyof paths, M extends Method> = paths[P][M];
type Parameter<O, K extends 'path' | 'query'> = O extends { parameters: { [N in K]?: infer T } }
  ? T
  : never;
type Success<O> = O extends { responses: infer R }
  ? R extends
      | { 200: { content: { 'application/json': infer T } } }
      | { 201: { content: { 'application/json': infer T } } }
    ? T
    : R extends { 202: { content: { 'application/json': infer T } } }
      ? T
      : undefined
  : never;
type RequestBody<O> = O extends { requestBody?: infer B }
  ? NonNullable<B> extends { content: { 'application/json': infer T } }
    ? T
    : undefined
  : undefined;
type Options<O> = {
  path?: Parameter<O, 'path'>;
  query?: Parameter<O, 'query'>;
  signal?: AbortSignal;
};

/** What people who are not signed in may ask for. */
const PUBLIC: ReadonlySet<keyof paths> = new Set([
  '/auth/config',
  '/auth/dev-login',
  '/auth/bootstrap-login',
]);

type QueryValue = string | number | boolean | readonly (string | number)[] | undefined;

/** Writes query parameters as the API reads them: a list repeats its name. */
export function queryString(query: Record<string, QueryValue>): string {
  const search = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) {
    if (value === undefined) continue;
    for (const one of Array.isArray(value) ? value : [value]) search.append(name, String(one));
  }
  const text = search.toString();
  return text ? `?${text}` : '';
}

/** The address of an operation with its path and query parameters filled in. */
export function operationUrl(
  pattern: string,
  path: Record<string, unknown> = {},
  query: Record<string, QueryValue> = {},
): string {
  const filled = pattern.replace(/\{(\w+)\}/g, (_, name: string) => {
    const value = path[name];
    if (value === undefined) throw new Error(`no value for {${name}} of ${pattern}`);
    return encodeURIComponent(String(value));
  });
  return serverUrl(`api/v1${filled}${queryString(query)}`);
}

async function send(url: string, init: RequestInit, publicOperation: boolean): Promise<Response> {
  if (isSignedOut() && !publicOperation) {
    throw new ApiError({ title: 'You are signed out', status: 401, code: 'unauthorized' });
  }
  let response: Response;
  try {
    response = await fetch(url, { credentials: 'same-origin', cache: 'no-store', ...init });
  } catch (error) {
    if (error instanceof DOMException && error.name === 'AbortError') throw error;
    throw unreachable();
  }
  noteServerTime(response.headers.get('date'));
  if (response.ok) return response;
  if (response.status === 401 && !publicOperation) markSignedOut();
  throw await problemOf(response);
}

/** Reads a resource. */
export async function get<P extends PathsWith<'get'>>(
  pattern: P,
  options: Options<Operation<P, 'get'>> = {},
): Promise<Success<Operation<P, 'get'>>> {
  const url = operationUrl(
    pattern,
    options.path as Record<string, unknown> | undefined,
    options.query as Record<string, QueryValue> | undefined,
  );
  const init: RequestInit = {
    headers: { accept: 'application/json' },
  };
  if (options.signal) init.signal = options.signal;
  const response = await send(url, init, PUBLIC.has(pattern));
  return (await response.json()) as Success<Operation<P, 'get'>>;
}

/** Changes something. Carries the CSRF token of the session. */
function change(
  method: Exclude<Method, 'get'>,
  pattern: keyof paths,
  body: unknown,
  path: unknown,
  query?: unknown,
): Promise<Response> {
  const headers: Record<string, string> = { accept: 'application/json' };
  if (currentCsrfToken()) headers['x-csrf-token'] = currentCsrfToken();
  const init: RequestInit = { method: method.toUpperCase(), headers };
  if (body !== undefined) {
    headers['content-type'] = 'application/json';
    init.body = JSON.stringify(body);
  }
  const url = operationUrl(
    pattern,
    path as Record<string, unknown> | undefined,
    query as Record<string, QueryValue> | undefined,
  );
  return send(url, init, PUBLIC.has(pattern));
}

async function bodyOf<T>(response: Response): Promise<T> {
  const text = await response.text();
  return (text === '' ? undefined : JSON.parse(text)) as T;
}

/** Starts an action. */
export async function post<P extends PathsWith<'post'>>(
  pattern: P,
  body?: RequestBody<Operation<P, 'post'>>,
  options: Options<Operation<P, 'post'>> = {},
): Promise<Success<Operation<P, 'post'>>> {
  return bodyOf(await change('post', pattern, body, options.path, options.query));
}

/** Changes fields of a resource. */
export async function patch<P extends PathsWith<'patch'>>(
  pattern: P,
  body: RequestBody<Operation<P, 'patch'>>,
  options: Options<Operation<P, 'patch'>>,
): Promise<Success<Operation<P, 'patch'>>> {
  return bodyOf(await change('patch', pattern, body, options.path));
}

/** Removes a resource. */
export async function remove<P extends PathsWith<'delete'>>(
  pattern: P,
  options: Options<Operation<P, 'delete'>>,
): Promise<void> {
  await change('delete', pattern, undefined, options.path);
}

/** Ends the session; the answer is where to sign out at the identity provider too. */
export async function signOut(): Promise<string | null> {
  return (await change('post', '/auth/logout', undefined, undefined)).headers.get('location');
}
