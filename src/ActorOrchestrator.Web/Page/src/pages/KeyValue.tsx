import { withQuery } from '../api/http'
import { useLive } from '../api/live'
import type { KeyHistory, KeyRevision } from '../api/types'
import { Card, Facts, Loaded } from '../parts/Card'
import { Command, confirm } from '../parts/Command'
import { openDialog } from '../parts/Dialog'
import { Diff, difference } from '../parts/Diff'
import { bytes, duration, indented } from '../parts/format'
import { linkWith, parameter } from '../shell/route'

/** Keys are read for each open page, not once for all, so they are read less often. */
export const keyPause = 2000

const textOf = (one: KeyRevision) =>
  one.isBinary ? one.value.replace(/../g, '$& ').replace(/.{48}/g, '$&\n') : indented(one.value)

// A text area would lose what is masked or cut, and change line ends.
const isEditable = (one: KeyRevision) => !(one.isBinary || one.isCut || one.isMasked || one.value.includes('\r'))

/** Asks for a value. It is put only if the key has not changed since it was shown. */
export function edit(key: string, old?: KeyRevision, value = old?.value) {
  const submit = (event: SubmitEvent) => {
    event.preventDefault()
    const field = (name: string) =>
      ((event.target as HTMLFormElement).elements.namedItem(name) as HTMLInputElement).value
    const [name, body] = [field('key'), field('value')]
    const route = withQuery('keys/value', { key: name, expect: old?.revision ?? 0 })
    confirm({ label: 'Put', of: name, route, method: 'PUT', body, edit: () => edit(name, old, body) })
  }
  openDialog(
    old ? 'Edit a key' : 'New key',
    <form class="fields" onSubmit={submit}>
      <label>
        Key <input name="key" defaultValue={key} readOnly={!!old} required spellcheck={false} />
      </label>
      <label>
        Value <textarea name="value" rows={10} defaultValue={value} spellcheck={false} />
      </label>
      <button type="submit" class="primary">
        Preview
      </button>
    </form>,
  )
}

export function KeyValue({ name, mayChange }: { name: string; mayChange: boolean }) {
  const back = parameter('back')
  const live = useLive<KeyHistory>(withQuery('keys/value', { key: name, revision: back }), keyPause)
  const newest = mayChange && !back && !live.data?.isReserved && live.data?.revisions[0]
  const actions = newest && (
    <>
      {isEditable(newest) && (
        <button type="button" onClick={() => edit(name, newest)}>
          Edit
        </button>
      )}
      <Command
        label="Delete"
        of={name}
        route={withQuery('keys/value', { key: name, expect: newest.revision })}
        method="DELETE"
        isFinal
      />
    </>
  )
  return (
    <Card title={<code>{name}</code>} actions={actions} isDetail>
      <Loaded live={live}>{(history) => <History history={history} />}</Loaded>
    </Card>
  )
}

function History({ history }: { history: KeyHistory }) {
  const { revisions, older, lease, leaseRemaining } = history
  const named = (name: string) => revisions.find((one) => `${one.revision}` === parameter(name))
  const shown = named('at') ?? revisions[0]
  if (!shown) return null
  const against = named('against') ?? revisions.find((one) => one.revision < shown.revision)
  const notes = [
    shown.isMasked && 'Secrets are masked.',
    shown.isBinary && 'The value is binary and shown in hex.',
    shown.isCut && 'Only the first 64 KiB are shown.',
    history.isCompacted && 'Older values were removed by compaction.',
  ].filter(Boolean)
  const choices = (name: string, chosen: KeyRevision, label: string) => (
    <nav class="row" aria-label={label}>
      <b>{label}</b>
      {revisions.map(({ revision }) => (
        <a
          key={revision}
          class="choice"
          href={linkWith({ [name]: revision })}
          aria-current={revision === chosen.revision || undefined}
        >
          {revision}
        </a>
      ))}
      {name === 'at' && older && <a href={linkWith({ back: older })}>Older</a>}
      {name === 'at' && parameter('back') && <a href={linkWith({ back: undefined, at: undefined })}>Newest</a>}
    </nav>
  )

  return (
    <>
      <Facts
        of={{
          Version: shown.version,
          Size: bytes(shown.sizeBytes),
          'Created at revision': history.createRevision,
          Lease: lease && `${lease}, ${leaseRemaining === null ? 'expired' : `${duration(leaseRemaining)} left`}`,
        }}
      />
      {choices('at', shown, 'Revision')}
      <pre class="value">{textOf(shown)}</pre>
      {notes.length > 0 && <p class="muted">{notes.join(' ')}</p>}
      {against && (
        <>
          {choices('against', against, 'Changes since')}
          <Diff lines={difference(textOf(against), textOf(shown))} />
        </>
      )}
    </>
  )
}
