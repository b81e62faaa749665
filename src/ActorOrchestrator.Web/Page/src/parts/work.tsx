import type { ChangefeedInfo, FeedState, HealthState, LockInfo, SubtaskInfo, TaskInfo } from '../api/types'
import { number, words } from './format'
import { Bar, Mark, type Tone } from './Mark'

export const sum = <T,>(items: T[], of: (item: T) => number) => items.reduce((all, item) => all + of(item), 0)

const troubles: Partial<Record<HealthState, [Tone, string]>> = {
  failed: ['bad', 'failed'],
  noWorker: ['bad', 'no worker'],
  retrying: ['warn', 'retrying'],
}

export function stageOf(subtask: SubtaskInfo): [Tone, string] {
  const trouble = troubles[subtask.health]
  if (trouble) return trouble
  if (subtask.lock && subtask.stage === 'running') return ['warn', 'waiting']
  return [subtask.stage === 'running' || subtask.stage === 'finished' ? 'good' : 'idle', subtask.stage]
}

export function stateOf(task: TaskInfo): [Tone, string] {
  const trouble = troubles[task.health]
  if (trouble) return trouble
  if (task.state !== 'ready') return ['idle', task.state]
  const stages = task.subtasks.map(stageOf)
  return (
    stages.find(([tone]) => tone === 'idle') ??
    stages.find(([tone]) => tone === 'warn') ?? ['good', task.summary.toLowerCase()]
  )
}

export const State = ({ of: [tone, word] }: { of: [Tone, string] }) => <Mark tone={tone}>{word}</Mark>

export const Progress = ({ percent }: { percent: number | null }) =>
  percent === null ? (
    <span class="muted">unknown</span>
  ) : (
    <Bar part={percent / 100}>{number(Math.floor(percent))} %</Bar>
  )

// The API keeps TiCDC's names; the dashboard uses the same words as for tasks and jobs.
const feedStates: Record<FeedState, [Tone, string]> = {
  normal: ['good', 'running'],
  pending: ['warn', 'waiting'],
  warning: ['warn', 'retrying'],
  failed: ['bad', 'failed'],
  stopped: ['idle', 'paused'],
}

export const feedStateOf = (feed: ChangefeedInfo): [Tone, string] => troubles[feed.health] ?? feedStates[feed.state]

export const FeedMark = ({ feed }: { feed: ChangefeedInfo }) => <State of={feedStateOf(feed)} />

export function lockStateOf(lock: LockInfo): [Tone, string] {
  const word = lock.hasConflict ? 'conflict' : lock.state === 'none' ? 'open' : words(lock.state)
  return [
    lock.isStuck || lock.hasConflict ? 'bad' : word === 'open' ? 'idle' : 'warn',
    lock.isStuck ? `${word}, stuck` : word,
  ]
}
