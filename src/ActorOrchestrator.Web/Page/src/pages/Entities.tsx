import { withQuery } from '../api/http'
import { useLive, useOnce } from '../api/live'
import type { EntityDetail, EntityKindInfo, EntityPage } from '../api/types'
import { Card, Facts, Loaded } from '../parts/Card'
import { Command } from '../parts/Command'
import { number, shortened } from '../parts/format'
import { Stored } from '../parts/Stored'
import { Table } from '../parts/Table'
import { Ago } from '../parts/Time'
import { linkTo, linkWith, parameter } from '../shell/route'
import { Inbox, KindCommands } from './Inbox'
import { State } from './Jobs'

const Link = ({ kind, id }: { kind: string; id: string }) => <a href={linkWith({ kind, id })}>{id}</a>

export function Entities() {
  const id = parameter('id')
  return (
    <Loaded live={useLive<EntityKindInfo[]>('entities', 5000)}>
      {(kinds) => {
        const chosen = kinds.find(({ kind }) => kind === (parameter('kind') ?? kind))
        return (
          <>
            {chosen && id && <Detail key={`${chosen.kind}/${id}`} kind={chosen.kind} id={id} />}
            <Kinds kinds={kinds} />
            {chosen && chosen.examples.length > 0 && <Examples of={chosen} />}
            {chosen && <Ids kind={chosen.kind} />}
          </>
        )
      }}
    </Loaded>
  )
}

const Kinds = ({ kinds }: { kinds: EntityKindInfo[] }) => (
  <Card title="Kinds">
    <Table
      label="Kinds"
      rows={kinds}
      id={({ kind }) => kind}
      empty="There are no entities."
      columns={[
        {
          name: 'Kind',
          value: ({ kind }) => kind,
          cell: ({ kind }) => <a href={linkTo('entities', { kind })}>{kind}</a>,
        },
        {
          name: 'Partitions',
          kind: 'figure',
          value: ({ partitions }) => partitions,
          cell: ({ kind, partitions }) => <a href={linkTo('jobs', { kind })}>{number(partitions)}</a>,
        },
        { name: 'Waiting commands', kind: 'figure', value: ({ commands }) => commands },
        { name: 'Dead letters', kind: 'figure', value: ({ deadLetters }) => deadLetters },
      ]}
    />
  </Card>
)

const Examples = ({ of: { kind, examples } }: { of: EntityKindInfo }) => (
  <Card title={`With errors or waiting commands · ${kind}`} actions={<KindCommands kind={kind} />}>
    <Table
      label="With errors or waiting commands"
      rows={examples}
      id={({ id }) => id}
      empty={null}
      columns={[
        { name: 'Entity', value: ({ id }) => id, cell: ({ id }) => <Link kind={kind} id={id} /> },
        { name: 'Since', value: ({ since }) => since, cell: ({ since }) => <Ago at={since} /> },
        {
          name: 'Last error',
          kind: 'prose',
          value: ({ lastError }) => lastError,
          cell: ({ lastError }) => lastError && shortened(lastError, 200),
        },
      ]}
    />
  </Card>
)

// A page is not refreshed, because etcd walks all ids after it.
function Ids({ kind }: { kind: string }) {
  const after = parameter('after')
  const find = (event: SubmitEvent) => {
    event.preventDefault()
    location.hash = linkWith({ kind, id: `${new FormData(event.target as HTMLFormElement).get('entity')}` })
  }
  return (
    <Card title={`Entities · ${kind}`}>
      <form class="row" onSubmit={find}>
        <input name="entity" aria-label="Id of an entity" placeholder="Id of an entity" required spellcheck={false} />
        <button type="submit">Find</button>
      </form>
      <Loaded live={useOnce<EntityPage>(withQuery('entities/ids', { kind, after }))}>
        {({ ids, remaining }) => (
          <>
            <Table
              label="Entities"
              rows={ids}
              id={(id) => id}
              empty="No entity has a state or a reminder."
              columns={[{ name: 'Entity', value: (id) => id, cell: (id) => <Link kind={kind} id={id} /> }]}
            />
            <p class="row">
              {after && <a href={linkWith({ after: undefined })}>First page</a>}
              {remaining > ids.length && (
                <a href={linkWith({ kind, after: ids.at(-1) })}>Next page ({number(remaining - ids.length)} more)</a>
              )}
            </p>
          </>
        )}
      </Loaded>
    </Card>
  )
}

function Detail({ kind, id }: { kind: string; id: string }) {
  const name = `${kind}/${id}`
  return (
    <Loaded live={useLive<EntityDetail>(withQuery('entities/status', { kind, id }), 2000)}>
      {({ state, partition }) => (
        <Card
          isDetail
          title={name}
          actions={
            <>
              <Command label="Delete" of={name} isFinal method="DELETE" route={withQuery('entities', { kind, id })} />
              <a href={linkWith({ id: undefined })}>Close</a>
            </>
          }
        >
          <Facts
            of={{
              Partition: partition && <a href={linkTo('jobs', { job: `${kind}/${partition.id}` })}>{partition.id}</a>,
              'State of the partition': partition ? <State job={partition} /> : 'missing',
              Member: partition?.member ?? 'none',
            }}
          />
          <Stored title="State" of={state} absent="This entity has no state." />
          <Inbox job={{ kind, id }} />
        </Card>
      )}
    </Loaded>
  )
}
