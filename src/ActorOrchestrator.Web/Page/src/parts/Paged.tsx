import type { ComponentChildren } from 'preact'
import { useContext } from 'preact/hooks'
import { readPage, withQuery } from '../api/http'
import { useFollowed } from '../api/live'
import { linkWith, parameter } from '../shell/route'
import { Empty, Loaded } from './Card'
import { FiltersRows, Unfiltered } from './filter'
import { about, number } from './format'

/** One page of a list that the server searches and cuts, and its buttons. The URL has its offset under `name`. */
export function usePage<T>(name: string, route: string, limit: number, pause?: number, countsKeys = false) {
  const key = `${name}Offset`
  const offset = Math.max(0, Math.floor(Number(parameter(key))) || 0)
  const search = useContext(FiltersRows) ? parameter('q') : undefined
  const list = withQuery(route, { search, limit })
  const live = useFollowed(list, () => readPage<T>(withQuery(list, { offset })), pause, offset)
  const total = live.data?.total ?? 0

  // A disabled button would lose the focus on the last page.
  const turn = (label: string, to: number, isThere: boolean) => (
    <button
      type="button"
      aria-disabled={!isThere}
      onClick={() => isThere && location.assign(linkWith({ [key]: to || undefined }))}
    >
      {label}
    </button>
  )
  const buttons = (total > limit || offset > 0) && (
    <p class="row">
      {turn('Previous', Math.max(0, offset - limit), offset > 0)}
      {turn('Next', offset + limit, offset + limit < total)}
      <span class="muted">
        {number(Math.min(offset + 1, total))} to {number(Math.min(offset + limit, total))} of{' '}
        {countsKeys && offset + limit < total && about(total)}
        {number(total)}
      </span>
    </p>
  )
  return { live, buttons, search }
}

interface PagedProps<T> {
  route: string
  /** Tells lists with the same route apart in the URL. */
  name?: string
  limit?: number
  pause?: number
  /** Whether its total is a count of keys, which may be approximate. */
  countsKeys?: boolean
  children: (page: T) => ComponentChildren
}

/** A list that the server filters and cuts, the worst first, so that a page costs the same in any cluster. */
export function Paged<T>({ route, name, limit = 50, pause, countsKeys, children }: PagedProps<T>) {
  const lastSegment = route.replace(/\?.*/, '').replace(/.*\//, '')
  const { live, buttons, search } = usePage<T>(name ?? lastSegment, route, limit, pause, countsKeys)
  return (
    <Loaded live={live}>
      {({ page, total }) => (
        <Unfiltered>
          {search && !total ? <Empty>Nothing here matches the filter.</Empty> : children(page)}
          {buttons}
        </Unfiltered>
      )}
    </Loaded>
  )
}
