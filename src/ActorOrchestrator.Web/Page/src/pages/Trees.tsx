import { cluster } from '../api/cluster'
import { path, withQuery } from '../api/http'
import type { ClusterInfo, ClusterMember, TreeStatus, Trouble, WaitReason } from '../api/types'
import { Card, Empty } from '../parts/Card'
import { Command } from '../parts/Command'
import { ErrorCode } from '../parts/ErrorCode'
import { count, duration, number, sentence } from '../parts/format'
import { Mark, type Tone } from '../parts/Mark'
import { Lease, Role, roleOf, whyNoTick, whyUnknown } from '../parts/members'
import { Age } from '../parts/Time'
import { passes } from '../shell/route'

type Actor = 'Watcher' | 'State' | 'Reactor' | 'Txn'

/** The actor that holds the next tick up. */
const holders: Partial<Record<WaitReason, Actor>> = {
  loading: 'Watcher',
  resyncing: 'Watcher',
  barrier: 'State',
  tickRunning: 'Reactor',
  paused: 'Reactor',
  faultBackoff: 'Reactor',
  pendingGroups: 'Txn',
}

export function Trees({ info }: { info: ClusterInfo }) {
  const members = info.members.filter((one) =>
    passes(one.member, ...(one.status?.trees.map((tree) => tree.reactor) ?? [])),
  )
  members.sort((a, b) => Number(b.place === 0) - Number(a.place === 0))
  const lost = info.lost.filter((one) => passes(one.member, 'lost'))
  return members.length + lost.length ? (
    <div class="columns wide">
      {lost.map(({ root, member }) => (
        <Card key={`lost ${root}${member}`} title={member} note={<Mark tone="warn">lost</Mark>}>
          <p>
            This member of <code>{root}</code> stopped unexpectedly. Start it again, or run{' '}
            <code>ao member forget {member}</code>.
          </p>
        </Card>
      ))}
      {members.map((member) => (
        <Member key={member.root + member.member} member={member} />
      ))}
    </div>
  ) : (
    <Empty>
      {info.members.length ? 'No member matches the filter.' : 'No member is running.'} Start one with{' '}
      <code>ao node</code>.
    </Empty>
  )
}

function Member({ member }: { member: ClusterMember }) {
  const { status, statusAt, silence } = member
  return (
    <Card
      title={member.member}
      note={
        <>
          <Role member={member} />
          {member.root !== cluster.value.data?.root && <code class="muted">{member.root}</code>}
        </>
      }
    >
      {silence && (
        <p class={member.address ? 'notice warn' : 'muted'}>
          {statusAt && (
            <b>
              This data is <Age of={statusAt} /> old.{' '}
            </b>
          )}
          {whyUnknown(member)}
        </p>
      )}
      {status && (
        <div class="actors">
          <div class="actor">
            <b>OrchestratorActor</b>{' '}
            <span class="muted">{`${status.orchestrator} · ${status.phase} · process ${status.processId}`}</span>
          </div>
          <Troubles all={status.troubles} />
          <ul>
            <li>
              <div class="actor">
                <b>SessionActor</b> <span class="muted">lease</span> <Lease member={member} />
              </div>
            </li>
            <li>
              <div class="actor">
                <b>CampaignActor</b> <span class="muted">{roleOf(member)[1]}</span>
              </div>
            </li>
            {status.trees.map((tree) => (
              <Tree key={tree.reactor} member={member} tree={tree} />
            ))}
          </ul>
        </div>
      )}
    </Card>
  )
}

function stateOf(tree: TreeStatus): [Tone, string] {
  if (tree.phase === 'failed') return ['bad', tree.isOff ? 'off' : 'failed']
  if (tree.waits === 'paused') return ['warn', 'paused']
  return [
    tree.phase === 'ready' ? 'good' : tree.phase === 'idle' || tree.phase === 'finished' ? 'idle' : 'warn',
    tree.phase,
  ]
}

function Tree({ member, tree }: { member: ClusterMember; tree: TreeStatus }) {
  const [tone, word] = stateOf(tree)
  const isRunning = tree.phase !== 'idle'
  const order = (label: string, what?: string) =>
    !member.silence && (
      <Command
        label={label}
        of={`${what ?? tree.reactor} at ${member.member}`}
        route={withQuery(path`cluster/members/${member.member}/${label.toLowerCase()}`, {
          root: member.root,
          reactor: tree.reactor,
          what,
        })}
      />
    )
  const actors: [Actor, string, string][] = [
    ['Watcher', `revision ${number(tree.revision)}`, `${number(tree.lag)} behind`],
    ['State', count(tree.keys, 'key'), `${number(tree.quarantined)} quarantined`],
    ['Reactor', count(tree.ticks, 'tick'), count(tree.restarts, 'restart')],
    ['Txn', count(tree.commits, 'commit'), `${number(tree.pending)} pending`],
  ]
  return (
    <li>
      <div class="actor">
        <b>TreeActor</b> <code>{tree.reactor}</code> <Mark tone={tone}>{word}</Mark>
        {isRunning ? (
          <div class="actions">
            {order(tree.waits === 'paused' ? 'Resume' : 'Pause')}
            {order('Tick')}
            {order('Resync')}
          </div>
        ) : (
          <span class="muted">{whyNoTick(tree)}</span>
        )}
      </div>
      {isRunning && (
        <>
          <ol class="pipeline">
            {actors.map(([actor, first, second]) => (
              <li key={actor} class={holders[tree.waits] === actor ? 'holds' : undefined}>
                <b title={`${actor}Actor`}>{actor}</b>
                <span>{first}</span>
                <span class="muted">{holders[tree.waits] === actor ? 'blocks the next tick' : second}</span>
              </li>
            ))}
          </ol>
          <p class="why">
            <b>Tick status:</b> {whyNoTick(tree)}{' '}
            {tree.waitsSince >= 1 && <span class="muted nowrap">for {duration(tree.waitsSince)}</span>}
          </p>
        </>
      )}
      <Troubles all={tree.troubles} />
      {member.quarantine
        .filter((one) => one.reactor === tree.reactor)
        .map((one) => (
          <p class="notice warn" key={one.kind + one.name}>
            The {one.kind} <code>{one.name}</code> is quarantined: {one.reason} <ErrorCode code={one.code} />{' '}
            {order('Release', one.name)}
          </p>
        ))}
    </li>
  )
}

const Troubles = ({ all }: { all: Trouble[] }) => (
  <>
    {all.map((trouble, index) => (
      <p key={index} class={`notice ${trouble.isFatal ? 'bad' : 'warn'}`}>
        {sentence(trouble.reason)} <ErrorCode code={trouble.code} />
      </p>
    ))}
  </>
)
