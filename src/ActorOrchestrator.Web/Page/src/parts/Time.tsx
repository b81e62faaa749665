import { now } from '../api/live'
import { clock, duration, utc } from './format'

type Moment = string | number

/** How long ago it was, or how long until it is; UTC on hover. */
export function Age({ of }: { of: Moment }) {
  const time = new Date(of)
  return (
    <time dateTime={time.toISOString()} title={utc(of)}>
      {duration(Math.floor(Math.abs(now.value - time.getTime()) / 1000))}
    </time>
  )
}

export const Ago = ({ at }: { at: Moment | null }) =>
  at === null ? (
    <span class="muted">unknown</span>
  ) : (
    <span class="nowrap">
      <Age of={at} /> ago
    </span>
  )

/** A time that may be in the past or in the future; nothing if there is none. */
export function When({ at }: { at: Moment | null }) {
  if (at === null) return null
  if (new Date(at).getTime() <= now.value) return <Ago at={at} />
  return (
    <span class="nowrap">
      in <Age of={at} />
    </span>
  )
}

/** The local time of day; date and UTC on hover. */
export const Clock = ({ at }: { at: Moment }) => (
  <time dateTime={new Date(at).toISOString()} title={utc(at)}>
    {clock(at)}
  </time>
)
