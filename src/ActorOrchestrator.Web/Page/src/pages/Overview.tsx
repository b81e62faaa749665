import { useLive, useSeries } from '../api/live'
import type { ChangefeedInfo, ClusterInfo, ClusterMember, Concern, JobList, LockInfo, TaskInfo } from '../api/types'
import { Card, Facts, Loaded } from '../parts/Card'
import { Charts } from '../parts/Chart'
import { ErrorCode } from '../parts/ErrorCode'
import { Events } from '../parts/Events'
import { count, number } from '../parts/format'
import { Mark } from '../parts/Mark'
import { Lease, Role, roleOf, whyNoTick, whyUnknown } from '../parts/members'
import { Paged } from '../parts/Paged'
import { Prose } from '../parts/Prose'
import { Table } from '../parts/Table'
import { Age } from '../parts/Time'
import { delayOf, Progress, Status } from '../parts/work'
import { targetOf } from '../shell/alerts'
import { linkTo } from '../shell/route'

const rowsShown = 10

export function Overview({ info }: { info: ClusterInfo }) {
  const samples = useSeries()
  const hasTasks = !!info.migration && (info.migration.tasks > 0 || !info.changefeeds)
  return (
    <>
      <Summary info={info} />
      {info.concerns.length > 0 && <Concerns concerns={info.concerns} />}
      {hasTasks && <Tasks />}
      {!!info.changefeeds && <Feeds />}
      {info.jobs > 0 && <Jobs />}
      {!!info.migration?.locks && <Locks />}
      <Members info={info} />
      <Charts
        samples={samples}
        show={[hasTasks ? 'rows' : info.changefeeds ? 'changes' : 'writes', 'ticks', 'commits', 'lag']}
      />
      <Card title="Recent events" actions={<a href={linkTo('journal')}>All events</a>}>
        <Events last={8} />
      </Card>
    </>
  )
}

const namesOf = (members: { member: string }[]) => new Set(members.map((one) => one.member)).size

function Summary({ info }: { info: ClusterInfo }) {
  const { leader, members, lost, concerns, migration, changefeeds, jobs } = info
  const silent = namesOf(members.filter((member) => member.silence && member.address))
  const errors = concerns.filter((one) => one.severity === 'error').length
  const work = [
    migration?.tasks && count(migration.tasks, 'task'),
    changefeeds && count(changefeeds, 'feed'),
    jobs && count(jobs, 'job'),
  ]
  const missing = [silent && `${silent} not responding`, lost.length && `${namesOf(lost)} lost`]
  return (
    <div class="tiles">
      <div class={`tile ${errors ? 'bad' : concerns.length ? 'warn' : 'good'}`}>
        <span>Health</span>
        <b>{errors ? count(errors, 'error') : concerns.length ? count(concerns.length, 'warning') : 'Healthy'}</b>
        <span>
          {errors ? 'action required' : concerns.length ? 'may resolve by itself' : 'nothing needs attention'}
        </span>
      </div>
      <a class="tile" href={linkTo('trees')}>
        <span>Members</span>
        <b>{namesOf(members)}</b>
        <span>{missing.filter(Boolean).join(' · ') || work.filter(Boolean).join(' · ') || 'registered in etcd'}</span>
      </a>
      <a class="tile" href={linkTo('election')}>
        <span>Leader</span>
        <b>{leader?.member ?? 'None'}</b>
        <span>
          {leader?.since && (
            <>
              for <Age of={leader.since} /> ·{' '}
            </>
          )}
          {leader ? `term ${leader.term}` : `no member of ${info.root} is campaigning`}
        </span>
      </a>
    </div>
  )
}

const Concerns = ({ concerns }: { concerns: Concern[] }) => (
  <Card title="Needs attention">
    <ul class="concerns">
      {concerns.map((one, index) => (
        <li key={index}>
          <Mark tone={one.severity === 'error' ? 'bad' : 'warn'}>{one.severity}</Mark>
          <span>
            <a href={targetOf(one).link}>
              <Prose text={targetOf(one).title} />
            </a>
            : <Prose text={one.text} /> <ErrorCode code={one.code} />{' '}
            {one.since && (
              <span class="muted nowrap">
                for <Age of={one.since} />
              </span>
            )}
          </span>
        </li>
      ))}
    </ul>
  </Card>
)

const treesOf = (member: ClusterMember) =>
  member.silence ? undefined : member.status?.trees.filter((tree) => tree.phase !== 'idle')

const Members = ({ info: { members, lost, root, revision } }: { info: ClusterInfo }) => (
  <Card title="Members" note={<span class="muted">at revision {number(revision)}</span>}>
    <Table
      label="Members"
      rows={members}
      id={(member) => member.root + member.member}
      empty={
        <>
          No member is running. Start one with <code>ao node</code>.
        </>
      }
      columns={[
        {
          name: 'Member',
          value: (one) => one.member,
          cell: (one) => (
            <>
              <a href={linkTo('trees', { q: one.member })}>{one.member}</a>{' '}
              {one.root !== root && <code class="muted">{one.root}</code>}
            </>
          ),
        },
        { name: 'Role', value: (one) => roleOf(one)[1], cell: (one) => <Role member={one} /> },
        { name: 'Lease', value: (one) => one.leaseRemaining, cell: (one) => <Lease member={one} /> },
        {
          name: 'Reactor status',
          kind: 'prose',
          value: (one) =>
            treesOf(one)
              ?.map((tree) => `${tree.reactor}: ${whyNoTick(tree)}`)
              .join(' ') ?? whyUnknown(one),
          cell: (one) => {
            const trees = treesOf(one)
            return trees?.length === 0
              ? 'Idle until this member becomes leader.'
              : (trees?.map((tree) => (
                  <div key={tree.reactor}>
                    <b>{tree.reactor}</b> {whyNoTick(tree)}
                  </div>
                )) ?? whyUnknown(one))
          },
        },
      ]}
    />
    {lost.length > 0 && (
      <p>
        <Mark tone="warn">lost</Mark> {[...new Set(lost.map((one) => one.member))].join(', ')}
      </p>
    )}
  </Card>
)

const Tasks = () => (
  <Card title="Tasks">
    <Paged<TaskInfo[]> route="tasks" limit={rowsShown}>
      {(tasks) => (
        <Table
          label="Tasks"
          rows={tasks}
          id={(task) => task.task}
          empty={
            <>
              There are no tasks. Start one with <code>ao dm task start FILE</code>.
            </>
          }
          columns={[
            {
              name: 'Task',
              value: (one) => one.task,
              cell: (one) => <a href={linkTo('tasks', { q: one.task })}>{one.task}</a>,
            },
            { name: 'State', value: (one) => one.status, cell: (one) => <Status of={one} /> },
            {
              name: 'Progress',
              value: (one) => one.percent,
              cell: (one) => <Progress percent={one.percent} />,
            },
            {
              name: 'Delay',
              kind: 'figure',
              value: (one) => one.delay,
              cell: delayOf,
            },
            { name: 'Rows/s', kind: 'figure', value: (one) => one.rowsPerSecond },
            { name: 'Rows', kind: 'figure', value: (one) => one.rows },
          ]}
        />
      )}
    </Paged>
  </Card>
)

const Feeds = () => (
  <Card title="Changefeeds">
    <Paged<ChangefeedInfo[]> route="changefeeds" limit={rowsShown}>
      {(feeds) => (
        <Table
          label="Changefeeds"
          rows={feeds}
          id={(feed) => feed.feed}
          empty="There are no feeds."
          columns={[
            {
              name: 'Feed',
              value: (one) => one.feed,
              cell: (one) => <a href={linkTo('changefeeds', { q: one.feed })}>{one.feed}</a>,
            },
            { name: 'State', value: (one) => one.status, cell: (one) => <Status of={one} /> },
            { name: 'Delay', kind: 'figure', value: (one) => one.delay, cell: delayOf },
            { name: 'Changes/s', kind: 'figure', value: (one) => one.changesPerSecond },
            { name: 'Changes', kind: 'figure', value: (one) => one.changes },
          ]}
        />
      )}
    </Paged>
  </Card>
)

const Jobs = () => (
  <Card title="Jobs" actions={<a href={linkTo('jobs')}>All jobs</a>}>
    <Loaded live={useLive<JobList>('jobs?limit=1', 2000)}>
      {({ states }) => <Facts of={Object.fromEntries(states.map((one) => [one.name, number(one.jobs)]))} />}
    </Loaded>
  </Card>
)

const Locks = () => (
  <Card title="Schema locks">
    <Paged<LockInfo[]> route="locks" limit={rowsShown}>
      {(locks) => (
        <Table
          label="Schema locks"
          rows={locks}
          id={(lock) => lock.lock}
          empty="No schema change is waiting."
          columns={[
            {
              name: 'Lock',
              value: (one) => one.lock,
              cell: (one) => (
                <a href={linkTo('locks', { q: one.lock })}>
                  <code>{one.lock}</code>
                </a>
              ),
            },
            { name: 'State', value: (one) => one.status, cell: (one) => <Status of={one} /> },
            { name: 'Reason', kind: 'prose', value: (one) => one.waits.map((wait) => wait.reason).join(' ') },
          ]}
        />
      )}
    </Paged>
  </Card>
)
