import type { ClusterInfo, JournalEntry } from '../api/types'
import { Card } from '../parts/Card'
import { Events } from '../parts/Events'
import { utc } from '../parts/format'
import { Paged } from '../parts/Paged'
import { Table } from '../parts/Table'
import { Clock } from '../parts/Time'

export const Journal = ({ info }: { info: ClusterInfo }) => (
  <>
    {info.migration && <Decisions />}
    <Card title="Events">
      <Events />
    </Card>
  </>
)

const Decisions = () => (
  <Card title="Leader decisions">
    <Paged<JournalEntry[]> route="journal" pause={2000}>
      {(entries) => (
        <Table
          label="Decisions"
          rows={entries}
          id={(entry) => entry.id}
          empty="No decisions have been recorded yet."
          columns={[
            { name: 'Time', value: (one) => utc(one.at), cell: (one) => <Clock at={one.at} /> },
            { name: 'Term', value: (one) => one.term, cell: (one) => `${one.term}` },
            { name: 'Subject', value: (one) => one.subject },
            {
              name: 'Decision',
              kind: 'prose',
              value: (one) => [one.cause, ...one.explain].join(' '),
              cell: ({ cause, explain }) =>
                explain.length ? (
                  <details>
                    <summary>{cause}</summary>
                    <pre>{explain.join('\n')}</pre>
                  </details>
                ) : (
                  cause
                ),
            },
          ]}
        />
      )}
    </Paged>
  </Card>
)
