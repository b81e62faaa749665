import { useLive, useSeries } from '../api/live'
import type { ChangefeedInfo, ClusterInfo, ClusterMember, Concern, LockInfo, TaskInfo } from '../api/types'
import { Card, Loaded } from '../parts/Card'
import { Charts } from '../parts/Chart'
import { ErrorCode } from '../parts/ErrorCode'
import { Events } from '../parts/Events'
import { count, duration, number } from '../parts/format'
import { Mark } from '../parts/Mark'
import { Lease, Role, roleOf, whyNoTick, whyUnknown } from '../parts/members'
import { Prose } from '../parts/Prose'
import { Table } from '../parts/Table'
import { Age } from '../parts/Time'
import { FeedMark, lockStateOf, Progress, percentOf, State, stateOf, sum } from '../parts/work'
import { linkTo } from '../shell/route'

export function Overview({ info }: { info: ClusterInfo }) {
  const samples = useSeries()
  return (
    <>
      <Summary info={info} />
      {info.concerns.length > 0 && <Concerns concerns={info.concerns} />}
      <Charts
        samples={samples}
        show={['ticks', 'commits', 'lag', info.migration ? 'rows' : info.changefeeds ? 'changes' : 'writes']}
      />
      <Members members={info.members} />
      <div class="columns">
        {info.migration && <Tasks />}
        {!!info.changefeeds && <Feeds />}
      </div>
      {!!info.migration?.locks && <Locks />}
      <Card title="Last events" actions={<a href={linkTo('journal')}>All events</a>}>
        <Events last={8} />
      </Card>
    </>
  )
}

function Summary({ info: { leader, members, concerns, revision, migration, changefeeds } }: { info: ClusterInfo }) {
  const silent = members.filter((member) => member.silence && member.address).length
  const errors = concerns.filter((one) => one.severity === 'error').length
  const work = [migration && count(migration.tasks, 'task'), changefeeds !== null && count(changefeeds, 'feed')]
  return (
    <div class="tiles">
      <a class="tile" href={linkTo('election')}>
        <span>Leader</span>
        <b>{leader?.member ?? 'None'}</b>
        <span>
          {leader?.since && (
            <>
              for <Age of={leader.since} /> ·{' '}
            </>
          )}
          {leader ? `term ${leader.term}` : 'no member is campaigning'}
        </span>
      </a>
      <a class="tile" href={linkTo('trees')}>
        <span>Members</span>
        <b>{members.length}</b>
        <span>{silent ? `${silent} not answering` : work.filter(Boolean).join(' · ') || 'registered in etcd'}</span>
      </a>
      <div class={`tile ${errors ? 'bad' : concerns.length ? 'warn' : 'good'}`}>
        <span>Health</span>
        <b>{errors ? count(errors, 'error') : concerns.length ? count(concerns.length, 'warning') : 'All well'}</b>
        <span>
          {errors ? 'action required' : concerns.length ? 'may resolve by itself' : 'nothing needs attention'}
        </span>
      </div>
      <a class="tile" href={linkTo('store')}>
        <span>Revision</span>
        <b>{number(revision)}</b>
        <span>of etcd</span>
      </a>
    </div>
  )
}

const linkOf = ({ area, subject }: Concern) =>
  area === 'store' || area === 'election'
    ? linkTo(area)
    : linkTo(area === 'member' ? 'trees' : `${area}s`, { q: subject })

const Concerns = ({ concerns }: { concerns: Concern[] }) => (
  <Card title="Needs attention">
    <ul class="concerns">
      {concerns.map((one, index) => (
        <li key={index}>
          <Mark tone={one.severity === 'error' ? 'bad' : 'warn'}>{one.severity}</Mark>
          <span>
            <a href={linkOf(one)}>
              <Prose text={one.area === 'election' ? one.subject : `${one.area} ${one.subject}`} />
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

const Members = ({ members }: { members: ClusterMember[] }) => (
  <Card title="Members">
    <Table
      label="Members"
      rows={members}
      id={(member) => member.member}
      empty={
        <>
          No member is running. Start one with <code>ao node</code>.
        </>
      }
      columns={[
        {
          name: 'Member',
          value: (one) => one.member,
          cell: (one) => <a href={linkTo('trees', { q: one.member })}>{one.member}</a>,
        },
        { name: 'Role', value: (one) => roleOf(one)[1], cell: (one) => <Role member={one} /> },
        { name: 'Lease', value: (one) => one.leaseRemaining, cell: (one) => <Lease member={one} /> },
        {
          name: 'Its reactors wait for',
          kind: 'prose',
          value: (one) =>
            treesOf(one)
              ?.map((tree) => `${tree.reactor}: ${whyNoTick(tree)}`)
              .join(' ') ?? whyUnknown(one),
          cell: (one) => {
            const trees = treesOf(one)
            return trees?.length === 0
              ? 'The leadership.'
              : (trees?.map((tree) => (
                  <div key={tree.reactor}>
                    <b>{tree.reactor}</b> {whyNoTick(tree)}
                  </div>
                )) ?? whyUnknown(one))
          },
        },
      ]}
    />
  </Card>
)

const Tasks = () => (
  <Card title="Tasks">
    <Loaded live={useLive<TaskInfo[]>('tasks')}>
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
            { name: 'State', value: (one) => stateOf(one)[1], cell: (one) => <State of={stateOf(one)} /> },
            {
              name: 'Progress',
              value: (one) => percentOf(one.subtasks),
              cell: (one) => <Progress percent={percentOf(one.subtasks)} />,
            },
            { name: 'Rows', kind: 'figure', value: (one) => sum(one.subtasks, (subtask) => subtask.rows) },
          ]}
        />
      )}
    </Loaded>
  </Card>
)

const Feeds = () => (
  <Card title="Changefeeds">
    <Loaded live={useLive<ChangefeedInfo[]>('changefeeds')}>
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
            { name: 'State', value: (one) => one.state, cell: (one) => <FeedMark feed={one} /> },
            { name: 'Delay', kind: 'figure', value: (one) => one.delay, cell: (one) => duration(one.delay) },
            { name: 'Changes', kind: 'figure', value: (one) => one.changes },
          ]}
        />
      )}
    </Loaded>
  </Card>
)

const Locks = () => (
  <Card title="Schema locks">
    <Loaded live={useLive<LockInfo[]>('locks')}>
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
            { name: 'State', value: (one) => lockStateOf(one)[1], cell: (one) => <State of={lockStateOf(one)} /> },
            { name: 'Why', kind: 'prose', value: (one) => one.waits.map((wait) => wait.reason).join(' ') },
          ]}
        />
      )}
    </Loaded>
  </Card>
)
