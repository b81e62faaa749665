import type { ComponentChildren } from 'preact'
import { staleness } from '../api/cluster'
import type { Live } from '../api/live'
import { Unfiltered } from './filter'
import { Age } from './Time'

interface CardProps {
  title: ComponentChildren
  /** Beside the title. */
  note?: ComponentChildren
  actions?: ComponentChildren
  /** Whether it shows what was just chosen elsewhere on the page; it then scrolls into view, and ignores the filter. */
  isDetail?: boolean
  children?: ComponentChildren
}

const reveal = (element: HTMLElement | null) => element?.scrollIntoView({ block: 'nearest' })

export const Card = ({ title, note, actions, isDetail, children }: CardProps) => (
  <section class="card" ref={isDetail ? reveal : undefined}>
    <div class="head">
      <h2>{title}</h2>
      {note}
      {actions && <div class="actions">{actions}</div>}
    </div>
    {isDetail ? <Unfiltered>{children}</Unfiltered> : children}
  </section>
)

/** Stands where there is nothing to show, and says what to do about it. */
export const Empty = ({ children }: { children: ComponentChildren }) => <p class="empty">{children}</p>

/** Names with their values; those without a value are left out. */
export const Facts = ({ of }: { of: Record<string, ComponentChildren> }) => (
  <dl class="facts">
    {Object.entries(of)
      .filter(([, value]) => value != null && value !== false)
      .map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
  </dl>
)

/** Shows what a route has said; if it fails, also why, and how old the data is. */
export function Loaded<T>({ live, children }: { live: Live<T>; children: (data: T) => ComponentChildren }) {
  const { data, at, error } = live
  return (
    <>
      {error && !(staleness.value && data) && (
        <p class="notice warn">
          {at && (
            <b>
              This data is <Age of={at} /> old.{' '}
            </b>
          )}
          {error.message}
        </p>
      )}
      {data === undefined ? !error && <p class="empty loading">Loading…</p> : children(data)}
    </>
  )
}
