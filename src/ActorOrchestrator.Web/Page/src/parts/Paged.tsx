import type { ComponentChildren } from 'preact'
import { readPage, withQuery } from '../api/http'
import { useFollowed } from '../api/live'
import { linkWith, parameter } from '../shell/route'
import { Empty, Loaded } from './Card'
import { Unfiltered } from './filter'
import { number } from './format'

/** One page of a list that the server searches and cuts, and its buttons. The URL has its offset under `name`. */
export function usePage<T>(name: string, route: string, limit: number, pause?: number) {
  const key = `${name}Offset`
  const offset = Math.max(0, Math.floor(Number(parameter(key))) || 0)
  const list = withQuery(route, { search: parameter('q'), limit })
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
        {number(Math.min(offset + 1, total))} to {number(Math.min(offset + limit, total))} of {number(total)}
      </span>
    </p>
  )
  return { live, buttons }
}

interface PagedProps<T> {
  route: string
  limit?: number
  pause?: number
  children: (page: T) => ComponentChildren
}

/** A list that the server filters and cuts, the worst first, so that a page costs the same in any cluster. */
export function Paged<T>({ route, limit = 50, pause, children }: PagedProps<T>) {
  const name = route.replace(/\?.*/, '').replace(/.*\//, '')
  const { live, buttons } = usePage<T>(name, route, limit, pause)
  return (
    <Loaded live={live}>
      {({ page, total }) => (
        <Unfiltered>
          {parameter('q') && !total ? <Empty>Nothing here matches the filter.</Empty> : children(page)}
          {buttons}
        </Unfiltered>
      )}
    </Loaded>
  )
}
