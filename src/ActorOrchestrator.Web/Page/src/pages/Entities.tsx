import { withQuery } from '../api/http'
import { useLive } from '../api/live'
import type { EntityDetail, EntityExample, EntityKindInfo, EntityPage } from '../api/types'
import { Card, Empty, Facts, Loaded } from '../parts/Card'
import { Command } from '../parts/Command'
import { Unfiltered } from '../parts/filter'
import { exact, number, shortened } from '../parts/format'
import { Paged } from '../parts/Paged'
import { Stored } from '../parts/Stored'
import { Table } from '../parts/Table'
import { Ago } from '../parts/Time'
import { linkTo, linkWith, parameter } from '../shell/route'
import { Inbox, KindCommands } from './Inbox'
import { State } from './Jobs'

/** These lists are read from etcd for each open page. */
const pause = 2000

const Link = ({ kind, id }: { kind: string; id: string }) => <a href={linkWith({ kind, id })}>{exact(id)}</a>

export function Entities() {
  const id = parameter('id')
  return (
    <Loaded live={useLive<EntityKindInfo[]>('entities', pause)}>
      {(kinds) => {
        const chosen = kinds.find(({ kind }) => kind === (parameter('kind') ?? kind))
        return (
          <>
            {chosen && id && <Detail key={`${chosen.kind}/${id}`} kind={chosen.kind} id={id} />}
            <Unfiltered>
              <Kinds kinds={kinds} />
            </Unfiltered>
            {chosen && chosen.examples.length > 0 && <Backlog kind={chosen.kind} />}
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

const Backlog = ({ kind }: { kind: string }) => (
  <Card title={`With errors or waiting commands · ${kind}`} actions={<KindCommands kind={kind} />}>
    <Paged<EntityExample[]> route={withQuery('entities/backlog', { kind })} pause={pause}>
      {(entities) => (
        <Table
          label="With errors or waiting commands"
          rows={entities}
          id={({ id }) => id}
          empty="No entity has an error or a waiting command."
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
      )}
    </Paged>
  </Card>
)

function Ids({ kind }: { kind: string }) {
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
      <Paged<EntityPage> route={withQuery('entities/ids', { kind })} pause={pause} countsKeys>
        {({ ids }) => (
          <Table
            label="Entities"
            rows={ids}
            id={(id) => id}
            empty="No entity has a state or a reminder."
            columns={[{ name: 'Entity', value: (id) => id, cell: (id) => <Link kind={kind} id={id} /> }]}
          />
        )}
      </Paged>
    </Card>
  )
}

function Detail({ kind, id }: { kind: string; id: string }) {
  const name = `${kind}/${id}`
  return (
    <Loaded live={useLive<EntityDetail>(withQuery('entities/status', { kind, id }), pause)}>
      {({ state, partition, exists }) => (
        <Card
          isDetail
          title={`${kind}/${exact(id)}`}
          actions={
            <>
              {exists && (
                <Command label="Delete" of={name} isFinal method="DELETE" route={withQuery('entities', { kind, id })} />
              )}
              <a href={linkWith({ id: undefined })}>Close</a>
            </>
          }
        >
          {exists ? (
            <>
              <Facts
                of={{
                  Partition: partition && (
                    <a href={linkTo('jobs', { job: `${kind}/${partition.id}` })}>{partition.id}</a>
                  ),
                  'State of the partition': partition ? <State job={partition} /> : 'missing',
                  Member: partition?.member ?? 'none',
                }}
              />
              <Stored title="State" of={state} absent="This entity has no state." />
              <Inbox job={{ kind, id }} />
            </>
          ) : (
            <Empty>This entity does not exist: it has no state and no messages.</Empty>
          )}
        </Card>
      )}
    </Loaded>
  )
}
