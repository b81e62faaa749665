import { path, withQuery } from '../api/http'
import { useLive } from '../api/live'
import type { ClusterInfo, MoveInfo, PlacementInfo, SourceInfo, WorkerInfo } from '../api/types'
import { Card, Loaded } from '../parts/Card'
import { Command } from '../parts/Command'
import { Bar, Mark } from '../parts/Mark'
import { Lease } from '../parts/members'
import { Paged } from '../parts/Paged'
import { Table } from '../parts/Table'
import { Ago } from '../parts/Time'
import { linkTo, linkWith, parameter } from '../shell/route'

export function Sources({ info }: { info: ClusterInfo }) {
  const chosen = parameter('source')
  return (
    <>
      <Card title="Sources" actions={info.allowsCommands && <Rebalance />}>
        <Paged<SourceInfo[]> route="sources">{(all) => <SourceTable sources={all} />}</Paged>
      </Card>
      {chosen && <Chosen key={chosen} name={chosen} />}
      <Workers info={info} />
    </>
  )
}

function Chosen({ name }: { name: string }) {
  const source = useLive<SourceInfo>(path`sources/${name}`).data
  return source ? <Placement source={source} /> : null
}

const SourceTable = ({ sources }: { sources: SourceInfo[] }) => (
  <Table
    label="Sources"
    rows={sources}
    id={(source) => source.source}
    empty={
      <>
        There are no sources. Add one with <code>ao dm source add FILE</code>.
      </>
    }
    columns={[
      {
        name: 'Source',
        value: (one) => one.source,
        cell: (one) => (
          <a href={linkWith({ source: one.source })} title={`${one.flavor}: ${one.from}`}>
            {one.source}
          </a>
        ),
      },
      {
        name: 'State',
        value: (one) => one.state,
        cell: ({ state }) => (
          <Mark tone={state === 'served' ? 'good' : state === 'disabled' ? 'idle' : 'warn'}>{state}</Mark>
        ),
      },
      { name: 'Worker', value: (one) => one.worker },
      { name: 'Tasks', value: (one) => one.tasks.join(', ') },
      { name: 'Relay', value: (one) => one.relay ?? 'none' },
      {
        name: 'Reason',
        kind: 'prose',
        value: (one) => one.reason ?? one.lastMove?.cause,
        cell: ({ reason, lastMove }) =>
          reason ??
          (lastMove && (
            <>
              {lastMove.cause}{' '}
              <span class="muted">
                <Ago at={lastMove.at} />
              </span>
            </>
          )),
      },
    ]}
  />
)

function Rebalance() {
  const moves = useLive<MoveInfo[]>('rebalance', 2000).data
  return moves?.length ? (
    <Command
      label="Rebalance"
      of="sources"
      route={withQuery('rebalance', { move: moves.map((move) => `${move.source}=${move.to}`) })}
    />
  ) : null
}

const Placement = ({ source }: { source: SourceInfo }) => (
  <Card
    isDetail
    title={`Where ${source.source} can run`}
    note={<code class="muted">{source.from}</code>}
    actions={<a href={linkTo('journal', { q: `source:${source.source}` })}>History</a>}
  >
    <Loaded live={useLive<PlacementInfo[]>(path`sources/${source.source}/placement`)}>
      {(places) => (
        <Table
          label="Placement"
          rows={places}
          id={(place) => place.worker}
          empty="No worker has joined yet."
          columns={[
            { name: 'Worker', value: (one) => one.worker },
            {
              name: 'Eligible',
              value: (one) => `${one.mayServe}`,
              cell: ({ worker, mayServe }) => (
                <Mark tone={worker === source.worker ? 'lead' : mayServe ? 'good' : 'idle'}>
                  {worker === source.worker ? 'assigned' : mayServe ? 'yes' : 'no'}
                </Mark>
              ),
            },
            { name: 'Reason', kind: 'prose', value: (one) => one.reason },
          ]}
          commands={({ worker, mayServe }) =>
            mayServe &&
            worker !== source.worker && (
              <Command
                label="Transfer"
                of={`${source.source} to ${worker}`}
                route={withQuery(path`sources/${source.source}/transfer`, { worker })}
              />
            )
          }
        />
      )}
    </Loaded>
  </Card>
)

const planOf = (worker: WorkerInfo) => (worker.isDraining ? 'draining' : worker.isCordoned ? 'cordoned' : null)

function Workers({ info }: { info: ClusterInfo }) {
  const memberOf = (worker: WorkerInfo) => info.members.find((one) => one.member === worker.worker)
  return (
    <Card title="Workers">
      <Paged<WorkerInfo[]> route="workers">
        {(workers) => (
          <Table
            label="Workers"
            rows={workers}
            id={(worker) => worker.worker}
            empty={
              <>
                No worker has joined yet. Start one with <code>ao node</code>.
              </>
            }
            columns={[
              { name: 'Worker', value: (one) => one.worker },
              {
                name: 'State',
                value: (one) => `${one.stage} ${planOf(one) ?? ''}`.trim(),
                cell: (one) => (
                  <>
                    <Mark tone={one.stage === 'offline' ? 'bad' : one.stage === 'free' ? 'idle' : 'good'}>
                      {one.stage}
                    </Mark>{' '}
                    {planOf(one) && <Mark tone="warn">{planOf(one)}</Mark>}
                  </>
                ),
              },
              { name: 'Sources', value: (one) => one.sources.join(', ') },
              {
                name: 'Load',
                value: (one) => one.used,
                cell: ({ used, capacity }) => <Bar part={used / capacity}>{`${used} of ${capacity}`}</Bar>,
              },
              {
                name: 'Lease',
                value: (one) => memberOf(one)?.leaseRemaining,
                cell: (one) => {
                  const member = memberOf(one)
                  return member && <Lease member={member} />
                },
              },
            ]}
            commands={({ worker, isCordoned, sources }) =>
              [isCordoned ? 'Uncordon' : 'Cordon', ...(sources.length ? ['Drain'] : [])].map((label) => (
                <Command key={label} label={label} of={worker} route={path`workers/${worker}/${label.toLowerCase()}`} />
              ))
            }
          />
        )}
      </Paged>
    </Card>
  )
}
