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
  /** Returns to the form that has made it, with what was typed there. */
  edit?: () => void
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

// What the preview says must still hold when the command is sent. Dead letters can arrive at any moment, so their
// preview names a revision, and the server leaves newer ones alone. Any other preview is read again, and compared.
function Confirmation({ order }: { order: Order }) {
  const [answer, setAnswer] = useState<NodeAnswer>()
  const [error, setError] = useState<ApiError>()
  const [step, setStep] = useState<'asking' | 'checking' | 'askingAgain' | 'sent'>('asking')
  const request = (query: { dryRun?: true; asOf?: number | null }) =>
    call<NodeAnswer>(withQuery(order.route, query), { method: order.method ?? 'POST', body: order.body })
  const show = (answered: Promise<NodeAnswer>) =>
    answered.then(setAnswer, (thrown) => setError(errorOf(thrown))).finally(refresh)
  const send = async (preview: NodeAnswer) => {
    setStep('checking')
    const current = preview.asOf ? preview : await request({ dryRun: true })
    const holds = current.text === preview.text
    setStep(holds ? 'sent' : 'askingAgain')
    return holds ? request({ asOf: preview.asOf }) : current
  }
  useEffect(() => void show(request({ dryRun: true })), [order])
  const isPreview = answer?.outcome === 'preview'
  const isBusy = step === 'checking' || step === 'sent'

  return (
    <>
      {isPreview && !error && <p class="muted">Nothing has been changed yet. If you confirm:</p>}
      <div role="status">
        {step === 'askingAgain' && <p class="notice warn">The preview has changed. Check it, and confirm again.</p>}
        {error ? (
          <p class="notice bad">
            <b>{error.message}</b>{' '}
            {error.problem
              ? `${error.problem.workaround} (${error.problem.code})`
              : step === 'sent' && 'The command may or may not have been executed.'}
          </p>
        ) : (
          <p class={answer && !isPreview ? 'notice good' : 'text'}>{answer?.text ?? 'Loading preview…'}</p>
        )}
      </div>
      {isPreview && !error && (
        <button
          type="button"
          class={order.isFinal ? 'danger' : 'primary'}
          disabled={isBusy}
          onClick={() => show(send(answer))}
        >
          {isBusy ? 'Working…' : order.label}
        </button>
      )}
      {error && order.edit && (
        <button type="button" onClick={order.edit}>
          Edit again
        </button>
      )}
    </>
  )
}
