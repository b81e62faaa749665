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

/** The local time of day; date and UTC on hover. */
export const Clock = ({ at }: { at: Moment }) => (
  <time dateTime={new Date(at).toISOString()} title={utc(at)}>
    {clock(at)}
  </time>
)
