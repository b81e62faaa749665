import { withQuery } from '../api/http'
import { useLive } from '../api/live'
import type { ClusterInfo, KeyEntry, KeyFolder, KeyList } from '../api/types'
import { Card, Empty, Loaded } from '../parts/Card'
import { Unfiltered } from '../parts/filter'
import { about, count, exact } from '../parts/format'
import { Table } from '../parts/Table'
import { linkTo, linkWith, parameter } from '../shell/route'
import { edit, KeyValue, keyPause } from './KeyValue'

type Entry = KeyFolder | KeyEntry

const nameOf = (entry: Entry) => ('key' in entry ? entry.key : entry.prefix)

export function Keys({ info }: { info: ClusterInfo }) {
  const prefix = parameter('prefix') ?? info.root
  const key = parameter('key')
  const from = parameter('from')
  // etcd can search only by the beginning of a key, so the filter continues the prefix.
  const list = useLive<KeyList>(withQuery('keys', { prefix: prefix + (parameter('q') ?? ''), from }), keyPause)
  const folder = prefix.slice(0, prefix.lastIndexOf('/') + 1)
  const crumbs = folder.match(/[^/]*\//g) ?? []
  const go = (event: SubmitEvent) => {
    event.preventDefault()
    location.hash = linkTo('keys', { prefix: `${new FormData(event.target as HTMLFormElement).get('prefix')}` })
  }
  const create = info.allowsCommands && (
    <button type="button" onClick={() => edit(folder)}>
      New key
    </button>
  )

  return (
    <div class="columns keys-page">
      <Card title="Browse" actions={create}>
        <form class="row" key={prefix} onSubmit={go}>
          <input name="prefix" aria-label="Prefix" defaultValue={prefix} spellcheck={false} />
          <button type="submit">Go</button>
        </form>
        <nav class="crumbs" aria-label="Folders">
          <a href={linkTo('keys', { prefix: '' })}>all</a>
          {crumbs.map((crumb, index) => (
            <a key={index} href={linkTo('keys', { prefix: crumbs.slice(0, index + 1).join('') })}>
              {crumb}
            </a>
          ))}
        </nav>
        <Loaded live={list}>
          {({ folders, keys, next }) => (
            <Unfiltered>
              <Table<Entry>
                pageSize={Number.POSITIVE_INFINITY}
                label="Keys"
                rows={[...folders, ...keys]}
                id={(entry) => `${'key' in entry} ${nameOf(entry)}`}
                empty={
                  <>
                    No key starts with this prefix. Create one with <code>ao kv put KEY VALUE</code>.
                  </>
                }
                columns={[
                  { name: 'Name', kind: 'prose', value: nameOf, cell: (one) => <Link entry={one} folder={folder} /> },
                  {
                    name: 'Contents',
                    kind: 'figure',
                    value: (one) => ('keys' in one ? one.keys : null),
                    cell: (one) => ('keys' in one ? about(one.keys) + count(one.keys, 'key') : one.lease && 'leased'),
                  },
                  { name: 'Revision', kind: 'figure', value: (one) => ('key' in one ? one.modRevision : null) },
                ]}
              />
              {(from || next) && (
                <p class="row">
                  {from && <a href={linkWith({ from: undefined })}>First keys</a>}
                  {next && <a href={linkWith({ from: next })}>Next keys</a>}
                </p>
              )}
            </Unfiltered>
          )}
        </Loaded>
      </Card>
      {key === undefined ? (
        <Card title="Value">
          <Empty>Select a key to see its value and history.</Empty>
        </Card>
      ) : (
        <KeyValue key={key} name={key} mayChange={info.allowsCommands} />
      )}
    </div>
  )
}

const Link = ({ entry, folder }: { entry: Entry; folder: string }) => (
  <a
    class="mono"
    aria-current={('key' in entry && entry.key === parameter('key')) || undefined}
    href={
      'key' in entry
        ? linkWith({ key: entry.key, at: undefined, against: undefined, back: undefined })
        : linkTo('keys', { prefix: entry.prefix })
    }
  >
    {exact(nameOf(entry).slice(folder.length) || nameOf(entry))}
  </a>
)
