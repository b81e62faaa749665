import { path } from '../api/http'
import { useLive, useSeries } from '../api/live'
import type { ChangefeedInfo } from '../api/types'
import { Card, Empty, Facts, Loaded } from '../parts/Card'
import { Charts } from '../parts/Chart'
import { Command } from '../parts/Command'
import { ErrorCode, Workaround } from '../parts/ErrorCode'
import { count, duration, number } from '../parts/format'
import { Age } from '../parts/Time'
import { FeedMark } from '../parts/work'
import { linkTo, parameter, passes } from '../shell/route'

export function Changefeeds() {
  const feeds = useLive<ChangefeedInfo[]>('changefeeds')
  const samples = useSeries({ feed: feeds.data?.find((one) => one.feed === parameter('q'))?.feed })
  return (
    <>
      <Charts samples={samples} show={['changes', 'feedDelay']} />
      <Loaded live={feeds}>
        {(all) =>
          all.length ? (
            all
              .filter((one) => passes(one.feed, one.state, one.capture))
              .map((one) => <Feed key={one.feed} feed={one} />)
          ) : (
            <Empty>
              There are no feeds. Create one with <code>ao feed apply FILE</code>.
            </Empty>
          )
        }
      </Loaded>
    </>
  )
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
          <FeedMark feed={feed} />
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
        <p class={`notice ${state === 'failed' ? 'bad' : 'warn'}`}>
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
          Delay: duration(feed.delay),
          Changes: number(feed.changes),
          Rate: `${number(feed.changesPerSecond)} /s`,
          Snapshot:
            snapshot &&
            `${snapshot.table ?? 'waiting'}: ${count(snapshot.rows, 'row')}, ${count(snapshot.tablesLeft, 'table')} left`,
          'Next try in': feed.nextTry && <Age of={feed.nextTry} />,
          'Read up to': feed.position && <code>{feed.resolvedTs}</code>,
          'Durable up to': feed.position && <code>{feed.checkpointTs}</code>,
          Position: feed.position && <code>{feed.position}</code>,
        }}
      />
    </Card>
  )
}
