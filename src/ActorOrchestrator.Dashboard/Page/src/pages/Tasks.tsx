import { path } from '../api/http'
import { useLive, useSeries } from '../api/live'
import type { OperationInfo, SubtaskInfo, TaskInfo } from '../api/types'
import { Card, Empty, Loaded } from '../parts/Card'
import { Charts } from '../parts/Chart'
import { Command } from '../parts/Command'
import { ErrorCode, Workaround } from '../parts/ErrorCode'
import { duration } from '../parts/format'
import { Mark } from '../parts/Mark'
import { Prose } from '../parts/Prose'
import { Table } from '../parts/Table'
import { Ago } from '../parts/Time'
import { Progress, State, stageOf, stateOf } from '../parts/work'
import { linkTo, parameter, passes } from '../shell/route'

export function Tasks() {
  const tasks = useLive<TaskInfo[]>('tasks')
  const operations = useLive<OperationInfo[]>('operations').data
  const samples = useSeries({ task: tasks.data?.find((one) => one.task === parameter('q'))?.task })
  return (
    <>
      <Charts samples={samples} show={['rows', 'taskDelay']} />
      <Loaded live={tasks}>
        {(all) =>
          all.length ? (
            all
              .filter((one) => passes(one.task, ...one.subtasks.flatMap((part) => [part.source, part.worker])))
              .map((task) => <Task key={task.task} task={task} />)
          ) : (
            <Empty>
              There are no tasks. Start one with <code>ao dm task start FILE</code>.
            </Empty>
          )
        }
      </Loaded>
      {!!operations?.length && <Operations operations={operations} />}
    </>
  )
}

function Task({ task }: { task: TaskInfo }) {
  const order = (label: string) => (
    <Command
      label={label}
      of={task.task}
      route={path`tasks/${task.task}/${label.toLowerCase()}`}
      isFinal={label === 'Stop'}
    />
  )
  const has = (stage: string) => task.subtasks.some((one) => one.stage === stage)
  return (
    <Card
      title={<a href={linkTo('tasks', { q: task.task })}>{task.task}</a>}
      note={
        <>
          <State of={stateOf(task)} />
          <span class="muted" title={`Target: ${task.target}`}>
            mode {task.mode}
            {task.shardMode !== 'none' && ` · ${task.shardMode} merge`}
          </span>
        </>
      }
      actions={
        <>
          {has('running') && order('Pause')}
          {has('paused') && order('Resume')}
          {order('Stop')}
        </>
      }
    >
      <Table
        label={`Subtasks of ${task.task}`}
        rows={task.subtasks.toSorted((a, b) => Number(!a.code) - Number(!b.code))}
        id={(subtask) => subtask.source}
        empty="It has no subtasks."
        columns={[
          { name: 'Subtask', value: (one) => `${one.task}/${one.source}`, cell: (one) => one.source },
          { name: 'Stage', value: (one) => stageOf(one)[1], cell: (one) => <State of={stageOf(one)} /> },
          { name: 'Worker', value: (one) => one.worker },
          { name: 'Progress', value: (one) => one.percent, cell: (one) => <Progress percent={one.percent} /> },
          { name: 'Rows', kind: 'figure', value: (one) => one.rows },
          { name: 'Rows/s', kind: 'figure', value: (one) => one.rowsPerSecond },
          {
            name: 'Delay',
            kind: 'figure',
            value: (one) => one.delay,
            cell: (one) => one.delay !== null && duration(one.delay),
          },
          {
            name: 'Where',
            kind: 'prose',
            value: (one) => [one.unit, one.position, one.reason, ...one.warnings].filter(Boolean).join(' '),
            cell: (one) => <Where subtask={one} />,
          },
        ]}
      />
    </Card>
  )
}

const Where = ({ subtask: { unit, position, lock, code, reason, warnings } }: { subtask: SubtaskInfo }) => (
  <>
    {unit} <code class="muted">{position}</code>
    {reason && (
      <div>
        {lock && !code ? (
          <a href={linkTo('locks', { q: lock })}>
            <Prose text={reason} />
          </a>
        ) : (
          <Prose text={reason} />
        )}{' '}
        <ErrorCode code={code} />
        {code && <Workaround code={code} after={reason} />}
      </div>
    )}
    {warnings.map((warning) => (
      <div key={warning}>{warning}</div>
    ))}
  </>
)

const Operations = ({ operations }: { operations: OperationInfo[] }) => (
  <Card title="Operations">
    <Table
      label="Operations"
      rows={operations.toReversed()}
      id={(one) => one.operation}
      empty="There are no operations."
      columns={[
        { name: 'Kind', value: (one) => one.kind },
        { name: 'On', value: (one) => one.on.join(', ') },
        {
          name: 'State',
          value: (one) => one.state,
          cell: ({ state }) => (
            <Mark tone={state === 'done' ? 'good' : state === 'failed' ? 'bad' : 'warn'}>{state}</Mark>
          ),
        },
        { name: 'Started', value: (one) => one.startedAt, cell: (one) => <Ago at={one.startedAt} /> },
        {
          name: 'Steps',
          kind: 'prose',
          value: (one) => [...one.notes, one.result ?? `At step ${one.step}.`].join(' '),
          cell: (one) => (
            <>
              {one.notes.join(' ')} <b>{one.result ?? `At step ${one.step}.`}</b> <ErrorCode code={one.code} />
            </>
          ),
        },
      ]}
      commands={({ operation, state }) =>
        state === 'running' && <Command label="Cancel" of={operation} route={path`operations/${operation}/cancel`} />
      }
    />
  </Card>
)
