import { withQuery } from '../api/http'
import { useLive, useSeries } from '../api/live'
import type { StoreEndpoint, StoreInfo } from '../api/types'
import { Card, Facts, Loaded } from '../parts/Card'
import { Charts } from '../parts/Chart'
import { Command } from '../parts/Command'
import { bytes, duration, number } from '../parts/format'
import { Mark } from '../parts/Mark'
import { Table } from '../parts/Table'
import { passes } from '../shell/route'

export const Store = () => (
  <>
    <Charts samples={useSeries()} show={['writes', 'lag']} />
    <Loaded live={useLive<StoreInfo>('store')}>
      {(store) => (
        <>
          <Card title="etcd members">
            <Table
              label="etcd members"
              rows={store.members}
              id={(member) => member.id}
              empty="No endpoint has responded yet."
              columns={[
                { name: 'Name', value: (one) => one.name || '(not started)' },
                {
                  name: 'Role',
                  value: (one) => one.role,
                  cell: ({ role }) => <Mark tone={role === 'leader' ? 'lead' : 'idle'}>{role}</Mark>,
                },
                { name: 'ID', value: (one) => one.id, cell: (one) => <code>{one.id}</code> },
                { name: 'Client URLs', kind: 'prose', value: (one) => one.clientUrls.join(', ') },
              ]}
              commands={({ id, name, role }) =>
                role === 'follower' && (
                  <Command label="Make leader" of={name} route={withQuery('store/move-leader', { to: id })} />
                )
              }
            />
          </Card>
          {store.endpoints
            .filter((one) => passes(one.endpoint, one.status?.member))
            .map((one) => (
              <Endpoint key={one.endpoint} of={one} store={store} />
            ))}
        </>
      )}
    </Loaded>
  </>
)

function Endpoint({ of: { endpoint, status, failure }, store }: { of: StoreEndpoint; store: StoreInfo }) {
  const errors = [failure, status?.leader === null && 'This member has no leader.', ...(status?.errors ?? [])].filter(
    Boolean,
  )
  return (
    <Card
      title={<code>{endpoint}</code>}
      note={
        <Mark tone={errors.length ? 'bad' : 'good'}>
          {!status ? 'not responding' : errors.length ? 'alarm' : 'healthy'}
        </Mark>
      }
      actions={
        status && <Command label="Defragment" of={endpoint} route={withQuery('store/defragment', { endpoint })} />
      }
    >
      {errors.map((error) => (
        <p key={error} class="notice bad">
          {error}
        </p>
      ))}
      {status && (
        <Facts
          of={{
            Member: store.members.find((one) => one.id === status.member)?.name ?? status.member,
            Version: status.version,
            'Raft term': number(status.term),
            'Committed index': number(status.index),
            'Applied index': number(status.appliedIndex),
            Revision: number(status.revision),
            'Response time': duration(status.took),
            Size: bytes(status.sizeBytes),
            'In use': bytes(status.sizeInUseBytes),
            Quota: status.quotaBytes === null ? 'not reported' : bytes(status.quotaBytes),
          }}
        />
      )}
    </Card>
  )
}
