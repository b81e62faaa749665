import { duration, number } from './format'
import { Bar, Mark, type Tone } from './Mark'

export const sum = <T,>(items: T[], of: (item: T) => number) => items.reduce((all, item) => all + of(item), 0)

// The server chooses the words, from the whole object. Any other word is a warning.
const tones: Record<string, Tone> = {
  failed: 'bad',
  'no worker': 'bad',
  running: 'good',
  finished: 'good',
  new: 'idle',
  paused: 'idle',
  stopped: 'idle',
  adding: 'idle',
  removing: 'idle',
  open: 'idle',
}

export const Status = ({ of }: { of: { status: string; isStuck?: boolean; hasConflict?: boolean } }) => (
  <Mark tone={of.isStuck || of.hasConflict ? 'bad' : (tones[of.status] ?? 'warn')}>{of.status}</Mark>
)

/** The last report of a process that does not respond says nothing about the delay now. */
export const delayOf = ({ status, delay }: { status: string; delay: number | null }) =>
  status === 'not responding' ? 'unknown' : delay !== null && duration(delay)

export const State = ({ of: [tone, word] }: { of: [Tone, string] }) => <Mark tone={tone}>{word}</Mark>

export const Progress = ({ percent }: { percent: number | null }) =>
  percent === null ? (
    <span class="muted">unknown</span>
  ) : (
    <Bar part={percent / 100}>{number(Math.floor(percent))} %</Bar>
  )
