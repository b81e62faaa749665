import { withQuery } from '../api/http'
import { useLive } from '../api/live'
import type { InboxEntryInfo, InboxEntryState, InboxInfo, JobInfo } from '../api/types'
import { Loaded } from '../parts/Card'
import { Command } from '../parts/Command'
import { openDialog } from '../parts/Dialog'
import { number, shortened } from '../parts/format'
import { Paged } from '../parts/Paged'
import { StackTrace } from '../parts/StackTrace'
import { Stored } from '../parts/Stored'
import { type Column, Table } from '../parts/Table'
import { When } from '../parts/Time'

const pause = 2000

type EntryColumn = Column<InboxEntryInfo>

const time = (name: string, of: (entry: InboxEntryInfo) => string | null): EntryColumn => ({
  name,
  value: of,
  cell: (entry) => <When at={of(entry)} />,
})

const nameOf = (entry: InboxEntryInfo) => entry.name ?? entry.id ?? entry.key

const message: EntryColumn = {
  name: 'Message',
  value: (entry) => `${entry.type} ${entry.body.text}`,
  cell: (entry) => (
    <button
      type="button"
      aria-label={`${entry.type} ${nameOf(entry)}`}
      onClick={() => openDialog(nameOf(entry), <Stored title={entry.type} of={entry.body} />)}
    >
      {entry.type.split(/[.+](?=\w+$)/).at(-1)}
    </button>
  ),
}

// The key of an entry is long, and only of use in a command line.
const id: EntryColumn = {
  name: 'Id',
  value: nameOf,
  cell: (entry) =>
    entry.name ??
    entry.id ?? (
      <span class="muted" title={`Key: ${entry.key}`}>
        none
      </span>
    ),
}
const stored = time('Stored', (entry) => entry.storedAt)
const nextAttempt: EntryColumn = {
  name: 'Next attempt',
  value: (entry) => entry.runningSince ?? entry.retryAt,
  cell: (entry) => (
    <>
      {entry.runningSince && 'running, started '}
      <When at={entry.runningSince ?? entry.retryAt} />
    </>
  ),
}
const attempts: EntryColumn = { name: 'Failures', kind: 'figure', value: (entry) => entry.attempts }
const error: EntryColumn = {
  name: 'Last error',
  kind: 'prose',
  value: (entry) => entry.lastError,
  cell: ({ lastError, stackTrace }) =>
    lastError && (
      <>
        {shortened(lastError, 1000)}{' '}
        {stackTrace && (
          <button type="button" onClick={() => openDialog('Stack trace', <StackTrace text={stackTrace} />)}>
            Stack trace
          </button>
        )}
      </>
    ),
}

const columns: Record<InboxEntryState, EntryColumn[]> = {
  deadLetter: [id, message, stored, attempts, error],
  command: [id, message, stored, attempts, nextAttempt, error],
  reminder: [{ ...id, name: 'Name' }, message, time('Due', (entry) => entry.dueAt), attempts, nextAttempt, error],
}

/** The commands for the inboxes of all jobs of a kind. */
export const KindCommands = ({ kind }: { kind: string }) => (
  <>
    <Command label="Retry now" of={kind} route={withQuery('jobs/inbox/all/retry-now', { kind })} />
    <Command label="Retry dead letters" of={kind} route={withQuery('jobs/inbox/all/retry', { kind })} />
    <Command label="Discard dead letters" of={kind} isFinal route={withQuery('jobs/inbox/all/discard', { kind })} />
  </>
)

/** The dead letters, commands and reminders of a job or an entity; nothing if it has none. */
export function Inbox({ job }: { job: Pick<JobInfo, 'kind' | 'id'> }) {
  const name = { kind: job.kind, id: job.id }
  const orders = (entry?: InboxEntryInfo) =>
    ['Retry', 'Discard'].map((label) => (
      <Command
        key={label}
        label={entry ? label : `${label} all`}
        of={entry ? nameOf(entry) : `${job.kind}/${job.id}`}
        isFinal={label === 'Discard'}
        route={withQuery(`jobs/inbox/${label.toLowerCase()}`, { ...name, entry: entry?.key })}
      />
    ))
  const waitingOrders = (entry: InboxEntryInfo) => (
    <>
      {entry.retryAt && (
        <Command label="Retry now" of={nameOf(entry)} route={withQuery('jobs/inbox/retry-now', name)} />
      )}
      {entry.isSaved && entry.lastError && (
        <Command
          label="Retry"
          of={nameOf(entry)}
          route={withQuery('jobs/inbox/retry', { ...name, entry: entry.key })}
        />
      )}
      <Command
        label={entry.state === 'reminder' ? 'Cancel reminder' : 'Discard'}
        of={nameOf(entry)}
        isFinal
        route={withQuery('jobs/inbox/discard', { ...name, entry: entry.key })}
      />
    </>
  )

  return (
    <Loaded live={useLive<InboxInfo>(withQuery('jobs/inbox', name), pause)}>
      {({ counts, entries }) => {
        const section = (title: string, state: InboxEntryState, total: number) => {
          const rows = entries.filter((entry) => entry.state === state)
          const isDead = state === 'deadLetter'
          const table = (shown: InboxEntryInfo[]) => (
            <Table
              label={title}
              rows={shown}
              id={(entry) => entry.key}
              empty="This page is empty."
              columns={columns[state]}
              commands={isDead ? orders : waitingOrders}
            />
          )
          const route = withQuery('jobs/inbox', { ...name, entries: isDead ? 'dead-letter' : state })
          return (
            rows.length > 0 && (
              <section class="inbox">
                <div class="head">
                  <h3>
                    {title}: {number(total)}
                  </h3>
                  {isDead && <div class="actions">{orders()}</div>}
                </div>
                {total > rows.length ? (
                  <Paged<InboxInfo> name={state} route={route} pause={pause}>
                    {(page) => table(page.entries)}
                  </Paged>
                ) : (
                  table(rows)
                )}
              </section>
            )
          )
        }
        return (
          <>
            {section('Dead letters', 'deadLetter', counts.deadLetters)}
            {section('Waiting commands', 'command', counts.commands)}
            {section('Reminders', 'reminder', counts.reminders)}
          </>
        )
      }}
    </Loaded>
  )
}
