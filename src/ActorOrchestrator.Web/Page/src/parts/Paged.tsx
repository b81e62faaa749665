import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { readPage, withQuery } from '../api/http'
import { useFollowed } from '../api/live'
import { parameter } from '../shell/route'
import { Empty, Loaded } from './Card'
import { number } from './format'

interface PagedProps<T> {
  route: string
  limit?: number
  children: (items: T[]) => ComponentChildren
}

/** The offset of a list, and its buttons. Another filter returns to the first page. */
export function usePages(filter: string | undefined, limit: number) {
  const [turned, setTurned] = useState({ filter, offset: 0 })
  const offset = turned.filter === filter ? turned.offset : 0
  const turn = (label: string, to: number, isThere: boolean) => (
    <button type="button" disabled={!isThere} onClick={() => setTurned({ filter, offset: to })}>
      {label}
    </button>
  )
  const buttons = (total: number) =>
    (total > limit || offset > 0) && (
      <p class="row">
        {turn('Previous', Math.max(0, offset - limit), offset > 0)}
        {turn('Next', offset + limit, offset + limit < total)}
        <span class="muted">
          {number(Math.min(offset + 1, total))} to {number(Math.min(offset + limit, total))} of {number(total)}
        </span>
      </p>
    )
  return { offset, buttons }
}

/** A list that the server filters and cuts, the worst first, so that a page costs the same in any cluster. */
export function Paged<T>({ route, limit = 50, children }: PagedProps<T>) {
  const search = parameter('q')
  const { offset, buttons } = usePages(search, limit)
  const url = withQuery(route, { search, offset, limit })
  return (
    <Loaded live={useFollowed(url, () => readPage<T>(url))}>
      {({ items, total }) => (
        <>
          {search && !total ? <Empty>Nothing here matches the filter.</Empty> : children(items)}
          {buttons(total)}
        </>
      )}
    </Loaded>
  )
}
