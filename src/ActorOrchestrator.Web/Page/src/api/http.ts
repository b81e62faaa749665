import { signal } from '@preact/signals'
import type { NodeProblem } from './types'

const readTimeout = 15_000

/** Whether the server asks for the cluster's token. */
export const needsToken = signal(false)

let wasSignedIn = false

/** Keeps a token for this tab. */
export function signIn(token: string) {
  sessionStorage.setItem('ao-token', token.replace(/[^!-~]/g, ''))
  needsToken.value = false
}

/** Takes the token of a sign-in link. A fragment reaches no server or log, and it leaves the history at once. */
export function takeTokenOfLink() {
  const token = /^#token=(.+)$/.exec(location.hash)?.[1]
  if (!token) return
  signIn(token)
  history.replaceState(null, '', location.pathname + location.search)
}

/** Notes whether the server has let this tab read the cluster. */
function noteAccess(isSignedIn: boolean) {
  // Every component keeps what it has loaded. Only a reload drops all of that, and it also leads to a host's login.
  if (wasSignedIn && !isSignedIn) location.reload()
  wasSignedIn = isSignedIn
}

/** A request failed; `problem` is there if the API itself refused it. */
export class ApiError extends Error {
  constructor(
    message: string,
    readonly problem?: NodeProblem,
  ) {
    super(message)
  }
}

export const errorOf = (thrown: unknown) =>
  thrown instanceof ApiError ? thrown : new ApiError('The dashboard server is not responding.')

type Query = Record<string, string | number | boolean | string[] | null | undefined>

/** A route with its parameters; those without a value are left out. */
export function withQuery(path: string, query: Query) {
  const parameters = new URLSearchParams()
  for (const [name, values] of Object.entries(query)) {
    for (const value of [values].flat()) if (value != null) parameters.append(name, `${value}`)
  }
  return parameters.size ? `${path}${path.includes('?') ? '&' : '?'}${parameters}` : path
}

/** A tag for routes: every name in it is escaped. */
export const path = (parts: TemplateStringsArray, ...names: string[]) =>
  String.raw(parts, ...names.map(encodeURIComponent))

const isRefusal = (response: Response) => response.type === 'opaqueredirect' || [401, 403].includes(response.status)

/** Sends a request to a URL relative to the page, and returns any answer. */
export async function send(url: string, init: RequestInit = {}) {
  const headers = new Headers(init.headers)
  const token = sessionStorage.getItem('ao-token')
  if (token) headers.set('Authorization', `Bearer ${token}`)
  const response = await fetch(url, { ...init, headers, redirect: 'manual' })
  const wantsToken = response.status === 401 && response.headers.get('WWW-Authenticate') === 'Bearer'
  // The refusal of an earlier token says nothing about the one that was entered since.
  if (wantsToken && token === sessionStorage.getItem('ao-token')) needsToken.value = true
  if (url === 'api/v1/cluster' && (response.ok || isRefusal(response))) noteAccess(response.ok)
  return response
}

/** Calls a route below api/v1; throws an ApiError unless it succeeds. */
export const call = async <T>(route: string, init: RequestInit = {}): Promise<T> => (await succeed(route, init)).json()

async function succeed(route: string, init: RequestInit) {
  const response = await send(`api/v1/${route}`, init)
  if (response.ok) return response
  if (response.headers.get('Content-Type')?.startsWith('application/problem+json')) {
    const problem: NodeProblem = await response.json()
    throw new ApiError(problem.title, problem)
  }
  throw new ApiError(
    response.type === 'opaqueredirect' || response.status === 401
      ? 'You are not signed in. Reload the page.'
      : `The server responded with status ${response.status}.`,
  )
}

export const read = <T>(route: string) => call<T>(route, { signal: AbortSignal.timeout(readTimeout) })

/** An answer with a page of a list, and how many items the whole list has. */
export async function readPage<T>(route: string) {
  const response = await succeed(route, { signal: AbortSignal.timeout(readTimeout) })
  const page: T = await response.json()
  return { page, total: Number(response.headers.get('X-Total-Count')) }
}
