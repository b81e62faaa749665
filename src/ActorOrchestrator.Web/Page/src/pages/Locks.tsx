import { path, withQuery } from '../api/http'
import type { LockGrid, LockInfo, LockWait } from '../api/types'
import { Card, Empty } from '../parts/Card'
import { Command } from '../parts/Command'
import { Diff, type Line } from '../parts/Diff'
import { count } from '../parts/format'
import { Mark } from '../parts/Mark'
import { Paged } from '../parts/Paged'
import { Prose } from '../parts/Prose'
import { Age, Clock } from '../parts/Time'
import { Status } from '../parts/work'

const locksShown = 20
const sourcesShown = 10
const namesShown = 3

export const Locks = () => (
  <Paged<LockInfo[]> route="locks" limit={locksShown}>
    {(locks) =>
      locks.length ? (
        locks.map((lock) => <Lock key={lock.lock} lock={lock} />)
      ) : (
        <Empty>
          No schema change is waiting. A lock appears when one shard of a merged table is altered before the others;{' '}
          <code>ao dm journal</code> lists past locks.
        </Empty>
      )
    }
  </Paged>
)

const Lock = ({ lock }: { lock: LockInfo }) => (
  <Card
    title={<code>{lock.lock}</code>}
    note={
      <>
        <Status of={lock} />
        <span class="muted">
          {lock.mode}
          {lock.since && (
            <>
              {' '}
              · for <Age of={lock.since} />
            </>
          )}
        </span>
      </>
    }
  >
    {lock.waits.map((wait, index) => (
      <Wait key={index} lock={lock} wait={wait} />
    ))}
    {lock.grid ? <Matrix grid={lock.grid} /> : <Steps lock={lock} />}
  </Card>
)

function Wait({ lock, wait }: { lock: LockInfo; wait: LockWait }) {
  const { source, table } = wait
  const unlock = (label: string, query = {}) => (
    <Command label={label} of={lock.lock} route={withQuery(path`locks/${lock.lock}/unlock`, query)} isFinal />
  )
  return (
    <div class="wait">
      <p class={`notice ${lock.hasConflict ? 'bad' : 'warn'}`}>
        <Prose text={wait.reason} /> {wait.advice}
      </p>
      {wait.ddls.length > 0 && <pre>{wait.ddls.join(';\n')}</pre>}
      <div class="row">
        {table && unlock('Skip the change', { source, table, execute: false })}
        {table && unlock('Execute the change', { source, table, execute: true })}
        {!lock.grid && unlock('Unlock')}
        {wait.command && (
          <span class="muted">
            If it does not resolve: <code>{wait.command}</code>
          </span>
        )}
      </div>
    </div>
  )
}

const Steps = ({ lock }: { lock: LockInfo }) => (
  <div class="columns">
    <div>
      <h3>Steps</h3>
      <ol class="steps">
        {lock.steps.map((step, index) => (
          <li key={index} class={step.state} aria-current={step.state === 'now' ? 'step' : undefined}>
            <span class="when">{step.at && <Clock at={step.at} />}</span>
            <span class="dot" aria-hidden="true">
              {step.state === 'done' ? '✓' : index + 1}
            </span>
            <span>
              {step.state === 'done' && <span class="unseen">Done: </span>}
              {step.text}
            </span>
          </li>
        ))}
      </ol>
    </div>
    <div>
      <h3>
        {lock.sources.filter((one) => one.hasArrived).length} of {count(lock.sources.length, 'source')} reached the DDL
      </h3>
      <ul class="arrivals">
        {lock.sources
          .toSorted((a, b) => Number(a.hasArrived) - Number(b.hasArrived))
          .slice(0, sourcesShown)
          .map(({ source, hasArrived, since }) => (
            <li key={source}>
              <b>{source}</b>
              <Mark tone={hasArrived ? 'good' : 'warn'}>{hasArrived ? 'arrived' : 'missing'}</Mark>
              {since && (
                <span class="muted">
                  waiting since <Clock at={since} />
                </span>
              )}
            </li>
          ))}
        {lock.sources.length > sourcesShown && <li class="muted">and {lock.sources.length - sourcesShown} more</li>}
      </ul>
    </div>
  </div>
)

const names = (tables: string[]) =>
  tables.length > namesShown ? [...tables.slice(0, namesShown), `and ${tables.length - namesShown} more`] : tables

/** The schema of a form before and after the change that it waits with. */
const changeOf = ({ rows }: LockGrid, form: number) =>
  rows.flatMap(({ column, cells }): Line[] => {
    const { before, definition: after } = cells[form] ?? {}
    const line = (sign: Line[0], text?: string | null): Line[] => (text ? [[sign, `${column} ${text}`]] : [])
    return before === after ? line(' ', after) : [...line('-', before), ...line('+', after)]
  })

const Matrix = ({ grid }: { grid: LockGrid }) => (
  <>
    {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard */}
    <div class="matrix" tabIndex={0}>
      <table aria-label="Columns by table">
        <thead>
          <tr>
            <th>Column</th>
            {grid.forms.map((form, index) => (
              <th key={index} title={form.tables.join('\n')}>
                {names(form.tables).map((name) => (
                  <code key={name}>{name}</code>
                ))}
                {form.isWaiting && <Mark tone="warn">waiting</Mark>}
              </th>
            ))}
            <th>Merged table</th>
          </tr>
        </thead>
        <tbody>
          {grid.rows.map((row) => (
            <tr key={row.column}>
              <th scope="row">
                <code>{row.column}</code>
              </th>
              {row.cells.map(({ mark, definition }, index) => (
                <td key={index} class={mark}>
                  {definition ? <code>{definition}</code> : <span class="muted">absent</span>}
                  {mark !== 'none' && <Mark tone={mark === 'conflict' ? 'bad' : 'warn'}>{mark}</Mark>}
                </td>
              ))}
              <td>{row.downstream ? <code>{row.downstream}</code> : <span class="muted">absent</span>}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
    {grid.forms.map(
      (form, index) =>
        form.isWaiting && (
          <div key={index}>
            <h3>
              <code>{names(form.tables).join(', ')}</code>: before and after
            </h3>
            <Diff lines={changeOf(grid, index)} />
          </div>
        ),
    )}
  </>
)
