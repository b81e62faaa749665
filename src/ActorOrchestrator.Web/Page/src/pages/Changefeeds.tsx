import { path } from '../api/http'
import { useSeries } from '../api/live'
import type { ChangefeedInfo } from '../api/types'
import { Card, Empty, Facts } from '../parts/Card'
import { Charts } from '../parts/Chart'
import { Command } from '../parts/Command'
import { ErrorCode, Workaround } from '../parts/ErrorCode'
import { count, number, utc } from '../parts/format'
import { Paged } from '../parts/Paged'
import { Age } from '../parts/Time'
import { delayOf, Status } from '../parts/work'
import { linkTo, parameter } from '../shell/route'

export function Changefeeds() {
  return (
    <Paged<ChangefeedInfo[]> route="changefeeds">
      {(feeds) => (
        <>
          <FeedCharts feed={feeds.find((one) => one.feed === parameter('q'))?.feed} />
          {feeds.map((one) => (
            <Feed key={one.feed} feed={one} />
          ))}
          {!feeds.length && (
            <Empty>
              There are no feeds. Create one with <code>ao feed apply FILE</code>.
            </Empty>
          )}
        </>
      )}
    </Paged>
  )
}

const FeedCharts = ({ feed }: { feed?: string }) => (
  <Charts samples={useSeries({ feed })} show={['changes', 'feedDelay']} />
)

// A ts of MySQL is milliseconds with a counter of 18 bits below them; one of etcd is a revision, and far smaller.
function Ts({ of }: { of: string }) {
  const time = Number(BigInt(of) >> 18n)
  return time > Date.UTC(2000, 0) && time < Date.UTC(3000, 0) ? <span title={of}>{utc(time)}</span> : <code>{of}</code>
}

function Feed({ feed }: { feed: ChangefeedInfo }) {
  const { state, snapshot } = feed
  const order = (label: string) => (
    <Command
      label={label}
      of={feed.feed}
      route={path`changefeeds/${feed.feed}/${label.toLowerCase()}`}
      isFinal={label === 'Remove'}
    />
  )
  return (
    <Card
      title={<a href={linkTo('changefeeds', { q: feed.feed })}>{feed.feed}</a>}
      note={
        <>
          <Status of={feed} />
          {feed.since && (
            <span class="muted">
              for <Age of={feed.since} />
            </span>
          )}
        </>
      }
      actions={
        <>
          {order(state === 'stopped' || state === 'failed' ? 'Resume' : 'Pause')}
          {order('Remove')}
        </>
      }
    >
      {feed.reason && (
        <p class={`notice ${state === 'failed' || feed.health === 'noWorker' ? 'bad' : 'warn'}`}>
          {feed.reason} <ErrorCode code={feed.code} />
          {feed.code && <Workaround code={feed.code} after={feed.reason} />}
        </p>
      )}
      {feed.notes.map((note) => (
        <p key={note} class="notice warn">
          {note}
        </p>
      ))}
      <Facts
        of={{
          Capture: feed.capture ?? 'none',
          Host: feed.host,
          Delay: delayOf(feed),
          Changes: number(feed.changes),
          Rate: `${number(feed.changesPerSecond)} /s`,
          Snapshot:
            snapshot &&
            `${snapshot.table ?? 'waiting'}: ${count(snapshot.rows, 'row')}, ${count(snapshot.tablesLeft, 'table')} left`,
          'Next try in': feed.nextTry && <Age of={feed.nextTry} />,
          'Read up to': feed.position && <Ts of={feed.resolvedTs} />,
          'Durable up to': feed.position && <Ts of={feed.checkpointTs} />,
          Position: feed.position && <code>{feed.position}</code>,
        }}
      />
    </Card>
  )
}
