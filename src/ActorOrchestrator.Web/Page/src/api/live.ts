import { signal } from '@preact/signals'
import { useEffect, useState } from 'preact/hooks'
import { type ApiError, errorOf, read, withQuery } from './http'
import { pulse } from './stream'
import type { Sample } from './types'

const samplesKept = 900

/** A route with a pause is read from etcd for this tab alone, so a long list is read less often. */
const restPerRead = 3

/** The server's clock, in milliseconds, about once a second. */
export const now = signal(Date.now())

let offset = 0
setInterval(() => {
  now.value = Date.now() + offset
}, 1000)

export function setClock(serverTime: string) {
  offset = Date.parse(serverTime) - Date.now()
  now.value = Date.parse(serverTime)
}

/** What a route last said. After a failure the old data stays, and `at` tells its age. */
export interface Live<T> {
  data?: T
  at?: number
  error?: ApiError
}

/** Loads at each pulse, one request at a time, and at most once in `pause` milliseconds. Returns what stops it. */
export function follow<T>(load: (last?: T) => Promise<T>, show: (live: Live<T>) => void, pause = 0) {
  let live: Live<T> = {}
  let [isBusy, isDue, isStopped] = [false, false, false]
  const run = async () => {
    isDue = true
    if (isBusy) return
    isBusy = true
    while (isDue && !isStopped) {
      isDue = false
      const began = performance.now()
      try {
        live = { data: await load(live.data), at: now.peek() }
      } catch (thrown) {
        const error = errorOf(thrown)
        live = error.problem?.status === 404 ? { error } : { ...live, error }
      }
      if (!isStopped) show(live)
      const rest = Math.max(pause, restPerRead * (performance.now() - began))
      if (pause) await new Promise((resolve) => setTimeout(resolve, live.error ? pause : rest))
    }
    isBusy = false
  }
  const unsubscribe = pulse.subscribe(run)
  return () => {
    isStopped = true
    unsubscribe()
  }
}

/** Another `page` of the same key replaces the data when it has arrived, so the list and its focus stay meanwhile. */
export function useFollowed<T>(key: string, load: (last?: T) => Promise<T>, pause?: number, page?: number): Live<T> {
  const [state, setState] = useState<{ key: string; live: Live<T> }>()
  useEffect(() => follow(load, (live) => setState({ key, live }), pause), [key, page])
  return state?.key === key ? state.live : {}
}

/** A route that is kept up to date while the component is shown. */
export const useLive = <T>(route: string, pause?: number) => useFollowed(route, () => read<T>(route), pause)

/** A route that is read until it has answered once. */
export const useOnce = <T>(route: string) => useFollowed<T>(route, async (last) => last ?? read<T>(route))

/** The points of the charts; only new ones are fetched. */
export function useSeries(of: { task?: string; feed?: string } = {}) {
  const route = withQuery('cluster/series', of)
  return useFollowed<Sample[]>(route, async (last = []) =>
    [...last, ...(await read<Sample[]>(withQuery(route, { since: last.at(-1)?.at })))].slice(-samplesKept),
  ).data
}
