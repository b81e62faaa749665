import { signal } from '@preact/signals'
import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'

const shown = signal<{ title: string; body: ComponentChildren } | undefined>(undefined)

export function openDialog(title: string, body: ComponentChildren) {
  shown.value = { title, body }
}

/** The one dialog of the page. It lives outside the rows that open it, since those come and go. */
export function Dialog() {
  const element = useRef<HTMLDialogElement>(null)
  const content = shown.value
  useLayoutEffect(() => content && element.current?.showModal(), [content])
  useLayoutEffect(() => {
    const close = () => element.current?.close()
    addEventListener('hashchange', close)
    return () => removeEventListener('hashchange', close)
  }, [])
  const closed = () => {
    if (!element.current?.open) shown.value = undefined
  }
  return (
    <dialog ref={element} aria-labelledby="dialog-title" onClose={closed}>
      <div class="head">
        <h2 id="dialog-title">{content?.title}</h2>
        <div class="actions">
          <button type="button" onClick={() => element.current?.close()}>
            Close
          </button>
        </div>
      </div>
      {content?.body}
    </dialog>
  )
}
