import { useEffect, useState } from 'preact/hooks'
import { cluster } from '../api/cluster'
import { type ApiError, call, errorOf, withQuery } from '../api/http'
import { refresh } from '../api/stream'
import type { NodeAnswer } from '../api/types'
import { openDialog } from './Dialog'

export interface Order {
  label: string
  /** What it is for, such as the name of a member. */
  of: string
  route: string
  method?: string
  body?: string
  /** Whether it cannot be taken back. */
  isFinal?: boolean
}

/** Shows what a command would do, and sends it when that is confirmed. */
export const confirm = (order: Order) => openDialog(`${order.label}: ${order.of}`, <Confirmation order={order} />)

/** A button for a command; nothing if the caller may not send any. */
export const Command = (order: Order) =>
  cluster.value.data?.allowsCommands ? (
    <button type="button" aria-label={`${order.label} ${order.of}`} onClick={() => confirm(order)}>
      {order.label}
    </button>
  ) : null

function Confirmation({ order }: { order: Order }) {
  const [answer, setAnswer] = useState<NodeAnswer>()
  const [error, setError] = useState<ApiError>()
  const [isSent, setSent] = useState(false)
  const send = async (dryRun?: true) => {
    setSent(!dryRun)
    try {
      setAnswer(await call(withQuery(order.route, { dryRun }), { method: order.method ?? 'POST', body: order.body }))
    } catch (thrown) {
      setError(errorOf(thrown))
    }
    refresh()
  }
  useEffect(() => void send(true), [order])
  const isPreview = answer?.outcome === 'preview'

  return (
    <>
      {isPreview && !error && <p class="muted">Nothing has been changed yet. If you confirm:</p>}
      <div role="status">
        {error ? (
          <p class="notice bad">
            <b>{error.message}</b>{' '}
            {error.problem
              ? `${error.problem.workaround} (${error.problem.code})`
              : isSent && 'The command may or may not have been executed.'}
          </p>
        ) : (
          <p class={answer && !isPreview ? 'notice good' : 'text'}>{answer?.text ?? 'Loading preview…'}</p>
        )}
      </div>
      {isPreview && !error && (
        <button type="button" class={order.isFinal ? 'danger' : 'primary'} disabled={isSent} onClick={() => send()}>
          {isSent ? 'Working…' : order.label}
        </button>
      )}
    </>
  )
}
