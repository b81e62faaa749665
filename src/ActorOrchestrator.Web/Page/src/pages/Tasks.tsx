import { path } from '../api/http'
import { useSeries } from '../api/live'
import type { OperationInfo, SubtaskInfo, TaskInfo, VerifyInfo } from '../api/types'
import { Card, Empty } from '../parts/Card'
import { Charts } from '../parts/Chart'
import { Command } from '../parts/Command'
import { ErrorCode, Workaround } from '../parts/ErrorCode'
import { Unfiltered } from '../parts/filter'
import { count } from '../parts/format'
import { Mark } from '../parts/Mark'
import { Paged, usePage } from '../parts/Paged'
import { Prose } from '../parts/Prose'
import { Table } from '../parts/Table'
import { Age, Ago } from '../parts/Time'
import { delayOf, Progress, Status } from '../parts/work'
import { linkTo, parameter } from '../shell/route'
import { TaskDetails } from './TaskDetails'

export function Tasks() {
  const { live, buttons } = usePage<OperationInfo[]>('operations', 'operations', 50)
  return (
    <>
      <Paged<TaskInfo[]> route="tasks" limit={10}>
        {(tasks) => <TaskList tasks={tasks} />}
      </Paged>
      {!!live.data?.total && (
        <Card title="Operations">
          <Unfiltered>
            <Operations operations={live.data.page} />
          </Unfiltered>
          {buttons}
        </Card>
      )}
    </>
  )
}

/** A filter that is the name of a task makes this its page. */
function TaskList({ tasks }: { tasks: TaskInfo[] }) {
  const chosen = tasks.find((one) => one.task === parameter('q'))
  return (
    <>
      <Charts samples={useSeries({ task: chosen?.task })} show={['rows', 'taskDelay']} />
      {(chosen ? [chosen] : tasks).map((task) => (
        <Task key={task.task} task={task} isChosen={task === chosen} />
      ))}
      {chosen && <TaskDetails key={chosen.task} task={chosen.task} />}
      {!tasks.length && (
        <Empty>
          There are no tasks. Start one with <code>ao dm task start FILE</code>.
        </Empty>
      )}
    </>
  )
}

function Task({ task, isChosen }: { task: TaskInfo; isChosen: boolean }) {
  const order = (label: string) => (
    <Command
      label={label}
      of={task.task}
      route={path`tasks/${task.task}/${label.toLowerCase()}`}
      isFinal={label === 'Stop'}
    />
  )
  return (
    <Card
      title={<a href={linkTo('tasks', { q: task.task })}>{task.task}</a>}
      note={
        <>
          <Status of={task} />
          <span class="muted" title={`Target: ${task.target}`}>
            mode {task.mode}
            {task.shardMode !== 'none' && ` · ${task.shardMode} merge`}
          </span>
        </>
      }
      actions={
        <>
          {task.canPause && order('Pause')}
          {task.canResume && order('Resume')}
          {order('Stop')}
        </>
      }
    >
      {isChosen ? (
        <Paged<SubtaskInfo[]> route={path`tasks/${task.task}/subtasks`}>
          {(subtasks) => <Subtasks task={task.task} subtasks={subtasks} />}
        </Paged>
      ) : (
        <Subtasks task={task.task} subtasks={task.subtasks} />
      )}
      {task.verify && <Verified of={task.verify} />}
      {!isChosen && task.sources > task.subtasks.length && (
        <a href={linkTo('tasks', { q: task.task })}>All {count(task.sources, 'subtask')}</a>
      )}
    </Card>
  )
}

const verdicts = {
  equal: ['good', 'equal'],
  differs: ['bad', 'differs'],
  incomplete: ['warn', 'incomplete'],
} as const

function Verified({ of }: { of: VerifyInfo }) {
  const [tone, word] = verdicts[of.result]
  const tables = of.differing.length ? of.differing : of.incomplete
  return (
    <p>
      Verified <Ago at={of.at} />: <Mark tone={tone}>{word}</Mark> {tables.length > 0 && `in ${tables.join(', ')} `}
      <span class="muted">
        {count(of.rows, 'row')} in {count(of.tables, 'table')}
        {!of.isWhole && '; other tables were not selected'}
      </span>
    </p>
  )
}

const Subtasks = ({ task, subtasks }: { task: string; subtasks: SubtaskInfo[] }) => (
  <Table
    label={`Subtasks of ${task}`}
    rows={subtasks}
    id={(subtask) => subtask.source}
    empty="This task has no subtasks."
    columns={[
      { name: 'Subtask', value: (one) => `${one.task}/${one.source}`, cell: (one) => one.source },
      { name: 'State', value: (one) => one.status, cell: (one) => <Status of={one} /> },
      { name: 'Worker', value: (one) => one.worker },
      { name: 'Progress', value: (one) => one.percent, cell: (one) => <Progress percent={one.percent} /> },
      { name: 'Rows', kind: 'figure', value: (one) => one.rows },
      { name: 'Rows/s', kind: 'figure', value: (one) => one.rowsPerSecond },
      {
        name: 'Delay',
        kind: 'figure',
        value: (one) => one.delay,
        cell: delayOf,
      },
      {
        name: 'Details',
        kind: 'prose',
        value: (one) => [one.unit, one.position, one.reason, ...one.warnings].filter(Boolean).join(' '),
        cell: (one) => <Where subtask={one} />,
      },
    ]}
  />
)

const Where = ({
  subtask: { unit, position, lock, code, reason, warnings, since, nextTry },
}: {
  subtask: SubtaskInfo
}) => (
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
        <ErrorCode code={code} />{' '}
        {since && (
          <div class="muted">
            for <Age of={since} />
            {nextTry && (
              <>
                , next try in <Age of={nextTry} />
              </>
            )}
          </div>
        )}
        {code && <Workaround code={code} after={reason} />}
      </div>
    )}
    {warnings.map((warning) => (
      <div key={warning}>{warning}</div>
    ))}
  </>
)

// The last note of some operations is their result.
const notesOf = ({ notes, result }: OperationInfo) => notes.filter((note) => note !== result)

const Operations = ({ operations }: { operations: OperationInfo[] }) => (
  <Table
    label="Operations"
    rows={operations}
    id={(one) => one.operation}
    empty="This page is empty."
    columns={[
      { name: 'Kind', value: (one) => one.kind },
      { name: 'Applies to', value: (one) => one.on.join(', ') },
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
        value: (one) => [...notesOf(one), one.result ?? `At step ${one.step}.`].join(' '),
        cell: (one) => (
          <>
            {notesOf(one).join(' ')} <b>{one.result ?? `At step ${one.step}.`}</b> <ErrorCode code={one.code} />
          </>
        ),
      },
    ]}
    commands={({ operation, state }) =>
      state === 'running' && <Command label="Cancel" of={operation} route={path`operations/${operation}/cancel`} />
    }
  />
)
