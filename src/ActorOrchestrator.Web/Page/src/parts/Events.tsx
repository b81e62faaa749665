import { events, isStreamOpen } from '../api/stream'
import { ErrorCode } from './ErrorCode'
import { utc, words } from './format'
import { Prose } from './Prose'
import { Table } from './Table'
import { Clock } from './Time'

/** What has happened in the cluster, the newest first. */
export const Events = ({ last }: { last?: number }) => (
  <>
    {!isStreamOpen.value && events.value.length > 0 && (
      <p class="notice warn">The event stream is disconnected. New events appear when it reconnects.</p>
    )}
    <Table
      label="Events"
      rows={events.value.slice(0, last)}
      id={(event) => event.id}
      empty="There are no events yet."
      columns={[
        { name: 'Time', value: (event) => utc(event.at), cell: (event) => <Clock at={event.at} /> },
        { name: 'Member', value: (event) => event.member },
        { name: 'Kind', value: (event) => words(event.kind) },
        {
          name: 'Event',
          kind: 'prose',
          value: (event) => `${event.text} ${event.code ?? ''}`.trim(),
          cell: (event) => (
            <>
              <Prose text={event.text} /> <ErrorCode code={event.code} />
            </>
          ),
        },
      ]}
    />
  </>
)
