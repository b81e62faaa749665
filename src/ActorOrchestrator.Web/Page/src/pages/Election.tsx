import { path } from '../api/http'
import { now, useLive } from '../api/live'
import type { ClusterInfo, ClusterMember, Tenure, TenureEnding } from '../api/types'
import { Card, Empty, Loaded } from '../parts/Card'
import { Command } from '../parts/Command'
import { clock, duration, utc } from '../parts/format'
import type { Tone } from '../parts/Mark'
import { Lease, Role, roleOf } from '../parts/members'
import { Table } from '../parts/Table'
import { Age, Ago, Clock } from '../parts/Time'
import { State } from '../parts/work'
import { linkWith, parameter } from '../shell/route'

const endings: Record<TenureEnding, [Tone, string]> = {
  resigned: ['good', 'resigned'],
  sessionLost: ['bad', 'session lost'],
  keyDeleted: ['warn', 'key deleted'],
  unknown: ['idle', 'unknown'],
}

const endingOf = (tenure: Tenure): [Tone, string] =>
  tenure.ending ? endings[tenure.ending] : ['lead', 'current leader']

const spans = { '5 min': '300', '1 h': '3600', All: undefined }

export function Election({ info }: { info: ClusterInfo }) {
  const tenures = useLive<Tenure[]>('cluster/tenures')
  const choices = Object.entries(spans).map(([name, span]) => (
    <a key={name} class="choice" href={linkWith({ span })} aria-current={parameter('span') === span || undefined}>
      {name}
    </a>
  ))
  return (
    <>
      <Card title="Leader history" actions={choices}>
        <Loaded live={tenures}>
          {(all) => <Timeline tenures={all} members={info.members.filter((one) => one.root === info.root)} />}
        </Loaded>
      </Card>
      <Card title="Candidates">
        <Queue members={info.members.filter((one) => one.root === info.root)} />
      </Card>
      <Card title="Leadership terms">{tenures.data && <Tenures tenures={tenures.data} />}</Card>
    </>
  )
}

function Timeline({ tenures, members }: { tenures: Tenure[]; members: ClusterMember[] }) {
  if (!tenures.length) return <Empty>No leader has been elected yet.</Empty>
  const end = now.value
  const first = Math.min(end - 10_000, ...tenures.map((one) => Date.parse(one.since ?? one.until ?? '') || end))
  const span = 1000 * Number(parameter('span')) || 1.04 * (end - first)
  const x = (time: number) => Math.max(0, Math.min(100, 100 - (100 * (end - time)) / span))

  // A tenure whose end was not seen lasted until the next one at most.
  const bars = tenures
    .map((tenure, index) => ({
      tenure,
      from: x(Date.parse(tenure.since ?? tenures[index - 1]?.until ?? '') || 0),
      to: x(Date.parse(tenure.until ?? tenures[index + 1]?.since ?? '') || end),
    }))
    .filter((bar) => bar.to > 0)
  const lanes = [...new Set([...bars.map((bar) => bar.tenure.member), ...members.map((one) => one.member)])].sort()

  return (
    <>
      <div class="timeline" role="img" aria-label="Timeline of leadership terms, one row per member">
        {lanes.map((member) => (
          <div class="lane" key={member}>
            <span title={member}>{member}</span>
            <div>
              {bars
                .filter((bar) => bar.tenure.member === member)
                .map(({ tenure, from, to }) => (
                  <i
                    key={tenure.term}
                    class={endingOf(tenure)[0]}
                    style={{ left: `${from}%`, width: `${to - from}%` }}
                    title={`Term ${tenure.term}: ${endingOf(tenure)[1]}`}
                  />
                ))}
            </div>
          </div>
        ))}
        <div class="lane axis">
          <span />
          <div>
            <span>{clock(end - span)}</span>
            <span>{clock(end - span / 2)}</span>
            <span>now</span>
          </div>
        </div>
      </div>
      <p class="row">
        <State of={['lead', 'current leader']} />
        {Object.values(endings).map((ending) => (
          <State key={ending[1]} of={ending} />
        ))}
      </p>
    </>
  )
}

const Queue = ({ members }: { members: ClusterMember[] }) => (
  <Table
    label="Candidates"
    rows={members.toSorted((a, b) => (a.place ?? members.length) - (b.place ?? members.length))}
    id={(member) => member.member}
    empty={
      <>
        No member is running. Start one with <code>ao node</code>.
      </>
    }
    columns={[
      { name: 'Member', value: (one) => one.member },
      { name: 'Role', value: (one) => roleOf(one)[1], cell: (one) => <Role member={one} /> },
      { name: 'Lease', value: (one) => one.leaseRemaining, cell: (one) => <Lease member={one} /> },
      { name: 'Session started', value: (one) => one.startedAt, cell: (one) => <Ago at={one.startedAt} /> },
      { name: 'Address', value: (one) => one.address },
      { name: 'Version', value: (one) => one.version },
    ]}
    commands={({ member, place, status, silence }) => {
      const order = (label: string, word: string, isFinal?: boolean) => (
        <Command label={label} of={member} route={path`cluster/members/${member}/${word}`} isFinal={isFinal} />
      )
      return (
        !silence && (
          <>
            {place === 0 && order('Resign', 'resign')}
            {status?.isEvicted ? order('Cancel eviction', 'cancel-evict') : order('Evict', 'evict')}
            {order('Drain', 'drain', true)}
          </>
        )
      )
    }}
  />
)

const lengthOf = ({ since, until }: Tenure) => (since && until ? (Date.parse(until) - Date.parse(since)) / 1000 : null)

const Tenures = ({ tenures }: { tenures: Tenure[] }) => (
  <Table
    label="Leadership terms"
    rows={tenures.toReversed()}
    id={(tenure) => tenure.term}
    empty="No leader has been elected yet."
    columns={[
      { name: 'Leader', value: (one) => one.member },
      { name: 'Term', value: (one) => one.term, cell: (one) => `${one.term}` },
      {
        name: 'Started',
        value: (one) => one.since && utc(one.since),
        cell: (one) => (one.since ? <Clock at={one.since} /> : <span class="muted">unknown</span>),
      },
      {
        name: 'Duration',
        value: lengthOf,
        cell: (one) => {
          const length = lengthOf(one)
          return length !== null ? duration(length) : one.since && !one.ending && <Age of={one.since} />
        },
      },
      { name: 'Outcome', value: (one) => endingOf(one)[1], cell: (one) => <State of={endingOf(one)} /> },
    ]}
  />
)
