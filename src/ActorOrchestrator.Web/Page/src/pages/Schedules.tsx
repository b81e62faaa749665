import { withQuery } from '../api/http'
import { useLive } from '../api/live'
import type { ScheduleInfo, SchedulePhase, ScheduleRunInfo, ScheduleRunOutcome } from '../api/types'
import { Card, Facts, Loaded } from '../parts/Card'
import { Command } from '../parts/Command'
import { count, duration, utc } from '../parts/format'
import { Mark, type Tone } from '../parts/Mark'
import { Paged } from '../parts/Paged'
import { StackTrace } from '../parts/StackTrace'
import { Table } from '../parts/Table'
import { Ago, When } from '../parts/Time'
import { linkTo, linkWith, parameter } from '../shell/route'

const tones: Record<SchedulePhase | ScheduleRunOutcome, Tone> = {
  scheduled: 'good',
  running: 'good',
  waiting: 'warn',
  retrying: 'warn',
  stopping: 'idle',
  stuck: 'bad',
  paused: 'idle',
  failed: 'bad',
  succeeded: 'good',
  skipped: 'idle',
}

const Word = ({ of }: { of: keyof typeof tones }) => <Mark tone={tones[of]}>{of}</Mark>

const routeOf = (name: string) => `schedules/${encodeURIComponent(name)}`

const lastRunOf = ({ history }: ScheduleInfo) => history.find((run) => run.outcome !== 'skipped')

const secondsOf = ({ startedAt, endedAt }: ScheduleRunInfo) =>
  startedAt && endedAt ? (Date.parse(endedAt) - Date.parse(startedAt)) / 1000 : null

const detailsOf = ({ isManual, attempts, skipped, error }: ScheduleRunInfo) =>
  [isManual && 'manual', attempts > 1 && count(attempts, 'attempt'), skipped > 1 && count(skipped, 'run'), error]
    .filter(Boolean)
    .join('; ')

export function Schedules() {
  const chosen = parameter('schedule')
  return (
    <>
      {chosen && <Chosen key={chosen} name={chosen} />}
      <Card title="Schedules">
        <Paged<ScheduleInfo[]> route="schedules">
          {(schedules) => (
            <Table
              label="Schedules"
              rows={schedules}
              id={(one) => one.name}
              empty="There are no schedules."
              columns={[
                {
                  name: 'Schedule',
                  value: (one) => one.name,
                  cell: (one) => <a href={linkWith({ schedule: one.name })}>{one.name}</a>,
                },
                { name: 'State', value: (one) => one.state, cell: (one) => <Word of={one.state} /> },
                {
                  name: 'Expression',
                  value: (one) => one.expression,
                  cell: (one) => one.expression && <code>{one.expression}</code>,
                },
                { name: 'Time zone', value: (one) => one.timeZone },
                { name: 'Next run', value: (one) => one.nextRunAt, cell: (one) => <When at={one.nextRunAt} /> },
                {
                  name: 'Last run',
                  value: (one) => (one.failingSince ? 'retrying' : lastRunOf(one)?.outcome),
                  cell: (one) => (one.failingSince ? <Word of="retrying" /> : <LastRun run={lastRunOf(one)} />),
                },
                { name: 'Member', value: (one) => one.member },
              ]}
              commands={(one) => <Orders schedule={one} />}
            />
          )}
        </Paged>
      </Card>
    </>
  )
}

const Chosen = ({ name }: { name: string }) => (
  <Loaded live={useLive<ScheduleInfo>(routeOf(name))}>{(schedule) => <Detail schedule={schedule} />}</Loaded>
)

const LastRun = ({ run }: { run?: ScheduleRunInfo }) =>
  run ? (
    <>
      <Word of={run.outcome} /> <Ago at={run.endedAt} />
    </>
  ) : (
    <span class="muted">none yet</span>
  )

function Orders({ schedule: { name, state } }: { schedule: ScheduleInfo }) {
  const order = (label: string, word: string) => (
    <Command key={word} label={label} of={name} route={`${routeOf(name)}/${word}`} />
  )
  if (['paused', 'stopping', 'failed'].includes(state)) return order('Resume', 'resume')
  return <>{[order('Run now', 'run'), order('Pause', 'pause')]}</>
}

const Detail = ({ schedule }: { schedule: ScheduleInfo }) => (
  <Card
    isDetail
    title={schedule.name}
    note={<Word of={schedule.state} />}
    actions={
      <>
        <Orders schedule={schedule} />
        <Command label="Delete" of={schedule.name} route={routeOf(schedule.name)} method="DELETE" isFinal />
        <a href={linkWith({ schedule: undefined })}>Close</a>
      </>
    }
  >
    <Facts
      of={{
        Expression: schedule.expression && <code>{schedule.expression}</code>,
        'Time zone': schedule.timeZone,
        'Next run': schedule.nextRunAt && <When at={schedule.nextRunAt} />,
        'Run started': schedule.runningSince && <Ago at={schedule.runningSince} />,
        'Run for': schedule.runDueAt && utc(schedule.runDueAt),
        Attempt: schedule.attempt,
        'First failure': schedule.failingSince && <Ago at={schedule.failingSince} />,
        'Unsent commands': schedule.unsentCommands || null,
        Member: schedule.member ?? 'none',
        Reason: schedule.reason || null,
        Job: <a href={linkTo('jobs', { job: `ao.schedules/${schedule.name}` })}>ao.schedules/{schedule.name}</a>,
      }}
    />
    {schedule.stackTrace && <StackTrace text={schedule.stackTrace} />}
    <h3>History</h3>
    <Table
      label="History"
      rows={schedule.history}
      id={(run) => schedule.history.indexOf(run)}
      empty="No run has ended yet."
      columns={[
        { name: 'Due', value: (run) => utc(run.dueAt), cell: (run) => <Ago at={run.dueAt} /> },
        { name: 'Outcome', value: (run) => run.outcome, cell: (run) => <Word of={run.outcome} /> },
        {
          name: 'Took',
          kind: 'figure',
          value: secondsOf,
          cell: (run) => run.startedAt && duration(secondsOf(run) ?? 0),
        },
        { name: 'Member', value: (run) => run.member },
        { name: 'Details', kind: 'prose', value: detailsOf },
      ]}
      commands={({ outcome, dueAt }) =>
        outcome === 'failed' && (
          <Command
            label="Retry"
            of={`the run for ${utc(dueAt)}`}
            route={withQuery(`${routeOf(schedule.name)}/retry`, { dueAt })}
          />
        )
      }
    />
  </Card>
)
