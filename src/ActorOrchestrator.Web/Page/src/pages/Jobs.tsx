import { withQuery } from '../api/http'
import { useLive } from '../api/live'
import type { FailureHistory, InboxCounts, JobCount, JobDetail, JobInfo, JobList, JobState } from '../api/types'
import { Card, Facts, Loaded } from '../parts/Card'
import { Command } from '../parts/Command'
import { Unfiltered } from '../parts/filter'
import { count, exact, number, shortened } from '../parts/format'
import { Mark, type Tone } from '../parts/Mark'
import { usePage } from '../parts/Paged'
import { StackTrace } from '../parts/StackTrace'
import { Stored } from '../parts/Stored'
import { type Column, Table } from '../parts/Table'
import { Age, Ago } from '../parts/Time'
import { linkTo, linkWith, parameter } from '../shell/route'
import { Inbox, KindCommands } from './Inbox'

const tones: Record<JobState, Tone> = {
  waiting: 'warn',
  running: 'good',
  retrying: 'warn',
  stopping: 'idle',
  stuck: 'bad',
  paused: 'idle',
  finished: 'idle',
  failed: 'bad',
}

const limit = 50

const nameOf = (job: JobInfo) => `${job.kind}/${job.id}`

// Why a job fails matters more than why it is on its member.
const detailsOf = (job: JobInfo) => (job.state === 'retrying' && job.lastError) || job.reason

export const State = ({ job }: { job: JobInfo }) => <Mark tone={tones[job.state]}>{job.state}</Mark>

// The server filters and cuts the list, so that a page costs the same with any number of jobs.
export function Jobs() {
  const filter = {
    kind: parameter('kind'),
    state: parameter('state'),
    member: parameter('member'),
    inbox: parameter('inbox'),
  }
  const { live, buttons } = usePage<JobList>('jobs', withQuery('jobs', filter), limit)
  const chosen = parameter('job')
  return (
    <>
      {chosen && <Detail key={chosen} name={chosen} />}
      <Loaded live={live}>
        {({ page: { jobs, states, kinds, members, inboxes } }) => (
          <>
            <Card
              title="All jobs"
              actions={
                Object.values(filter).some(Boolean) && (
                  <a href={linkTo('jobs', { job: chosen, q: parameter('q') })}>Show all</a>
                )
              }
            >
              <Counts title="State" by="state" counts={states} />
              <Counts title="Kind" by="kind" counts={kinds} />
              <Counts title="Member" by="member" counts={members} />
              <Counts title="Jobs with a" by="inbox" counts={inboxes} />
            </Card>
            <Card
              title={['Jobs', ...Object.values(filter).filter(Boolean)].join(' · ')}
              actions={filter.kind && inboxes.length > 0 && <KindCommands kind={filter.kind} />}
            >
              <Unfiltered>
                <JobTable jobs={jobs} />
              </Unfiltered>
              {buttons}
            </Card>
          </>
        )}
      </Loaded>
    </>
  )
}

const Counts = ({ title, by, counts }: { title: string; by: string; counts: JobCount[] }) =>
  counts.length ? (
    <p class="counts">
      <span class="muted">{title}</span>
      {counts.map(({ name, jobs }) => (
        <a
          key={name}
          href={linkWith({ [by]: name, jobsOffset: undefined })}
          aria-current={parameter(by) === name || undefined}
        >
          {by === 'inbox' ? name.replace('-', ' ') : name}: {number(jobs)}
        </a>
      ))}
    </p>
  ) : null

// One column, so that the buttons of a row still fit a laptop's screen.
const inboxColumn: Column<JobInfo> = {
  name: 'Inbox',
  value: ({ inbox }) => inbox && `${count(inbox.deadLetters, 'dead letter')}, ${count(inbox.commands, 'command')}`,
  cell: ({ inbox }) => inbox && <InboxSummary inbox={inbox} />,
}

const InboxSummary = ({ inbox: { deadLetters, commands, oldestCommandAt, reminders } }: { inbox: InboxCounts }) => (
  <div class="nowrap">
    {deadLetters > 0 && <Mark tone="bad">{count(deadLetters, 'dead letter')}</Mark>}
    {commands > 0 && <div>{count(commands, 'command')}</div>}
    {oldestCommandAt && (
      <div class="muted">
        oldest <Ago at={oldestCommandAt} />
      </div>
    )}
    {reminders > 0 && <div class="muted">{count(reminders, 'reminder')}</div>}
  </div>
)

const JobTable = ({ jobs }: { jobs: JobInfo[] }) => (
  <Table
    label="Jobs"
    rows={jobs}
    id={nameOf}
    empty="No job matches the filter."
    columns={[
      { name: 'Job', value: nameOf, cell: (job) => <a href={linkWith({ job: nameOf(job) })}>{exact(nameOf(job))}</a> },
      { name: 'State', value: (job) => job.state, cell: (job) => <State job={job} /> },
      {
        name: 'Member',
        value: (job) => job.member,
        cell: (job) => job.member && `${job.member}${job.pinnedTo === job.member ? ' (pinned)' : ''}`,
      },
      { name: 'Since', value: (job) => job.since, cell: (job) => job.since && <Ago at={job.since} /> },
      { name: 'Restarts', kind: 'figure', value: (job) => job.restarts },
      ...(jobs.some((job) => job.inbox) ? [inboxColumn] : []),
      { name: 'Details', kind: 'prose', value: detailsOf, cell: (job) => shortened(detailsOf(job), 200) },
    ]}
    commands={(job) => (
      <>
        {job.state === 'retrying' && <Order label="Restart" job={job} />}
        <PauseOrResume job={job} />
      </>
    )}
  />
)

const Order = ({ label, job, member }: { label: string; job: JobInfo; member?: string }) => (
  <Command
    label={member ? `${label} to ${member}` : label}
    of={nameOf(job)}
    isFinal={label === 'Reset'}
    route={withQuery(`jobs/${label.toLowerCase()}`, { kind: job.kind, id: job.id, member })}
  />
)

const PauseOrResume = ({ job }: { job: JobInfo }) => (
  <Order label={['paused', 'finished', 'failed', 'stopping'].includes(job.state) ? 'Resume' : 'Pause'} job={job} />
)

function Detail({ name }: { name: string }) {
  // A kind has no slash; an id may have several.
  const [kind, ...id] = name.split('/')
  return (
    <Loaded live={useLive<JobDetail>(withQuery('jobs/status', { kind, id: id.join('/') }))}>
      {({ job, value, checkpoint, members, failures, isPartition }) => (
        <Card
          isDetail
          title={exact(name)}
          note={<State job={job} />}
          actions={
            <>
              {job.state !== 'paused' && <Order label="Restart" job={job} />}
              <PauseOrResume job={job} />
              {members
                .filter((member) => member !== job.member)
                .map((member) => (
                  <Order key={member} label="Move" job={job} member={member} />
                ))}
              {job.pinnedTo && <Order label="Unpin" job={job} />}
              {checkpoint && <Order label="Reset" job={job} />}
              <a href={linkWith({ job: undefined })}>Close</a>
            </>
          }
        >
          {job.lastError && (
            <p class={['retrying', 'failed'].includes(job.state) ? `notice ${tones[job.state]}` : 'text'}>
              Last failure, <Ago at={job.failedAt} />: {job.lastError}
            </p>
          )}
          <Facts
            of={{
              Member: job.member ?? 'none',
              Since: job.since && <Ago at={job.since} />,
              Reason: job.reason || null,
              'Pinned to': job.pinnedTo,
              'Fencing token': job.token || null,
              Weight: number(job.weight),
              Restarts: number(job.restarts),
              'Next attempt in': job.nextTry && <Age of={job.nextTry} />,
            }}
          />
          {isPartition ? <a href={linkTo('entities', { kind })}>Entities of {kind}</a> : <Inbox job={job} />}
          <Failures history={failures} />
          <Stored title="Value" of={value} absent="The value cannot be read." />
          <Stored title="Checkpoint" of={checkpoint} absent="Nothing was saved." />
        </Card>
      )}
    </Loaded>
  )
}

const Failures = ({ history: { exceptions, attempts } }: { history: FailureHistory }) => (
  <>
    {exceptions.map(({ type, message, stackTrace }, index) => (
      <section key={index} class="exception">
        <h3>{index ? `Inner exception: ${type}` : type}</h3>
        <p class="text">{message}</p>
        {stackTrace && <StackTrace text={stackTrace} />}
      </section>
    ))}
    {attempts.length > 0 && (
      <>
        <h3>Recent failed attempts</h3>
        <Table
          label="Recent failed attempts"
          rows={attempts}
          id={(attempt) => attempts.indexOf(attempt)}
          empty={null}
          columns={[
            { name: 'Failed', value: (attempt) => attempt.at, cell: (attempt) => <Ago at={attempt.at} /> },
            { name: 'Member', value: (attempt) => attempt.member },
            { name: 'Error', kind: 'prose', value: (attempt) => attempt.error },
          ]}
        />
      </>
    )}
  </>
)
