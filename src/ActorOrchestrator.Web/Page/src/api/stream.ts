import { batch, signal } from '@preact/signals'
import { send } from './http'
import type { NodeEvent } from './types'

const eventsKept = 1024
const silenceMax = 40_000
const reconnectPause = 1000
const pulseMax = 3000

/** Counts up whenever the server has a new look at the cluster; what is on the screen is then read again. */
export const pulse = signal(0)

/** The last events of the cluster, the newest first. */
export const events = signal<NodeEvent[]>([])

export const isStreamOpen = signal(false)

let lastId = ''
let pulsedAt = 0

export function refresh() {
  pulsedAt = performance.now()
  pulse.value++
}

function take(blocks: string[]) {
  let all = events.value
  let hasLooked = false
  for (const block of blocks) {
    const field = (name: string) =>
      block
        .split('\n')
        .find((line) => line.startsWith(`${name}: `))
        ?.slice(name.length + 2)
    const id = field('id')
    if (id) {
      lastId = id
      all = [JSON.parse(field('data') ?? ''), ...all]
    } else if (field('event') === 'reload') all = []
    else hasLooked ||= field('event') === 'look'
  }
  batch(() => {
    if (all !== events.value) {
      events.value = all.sort((a, b) => Date.parse(b.at) - Date.parse(a.at)).slice(0, eventsKept)
    }
    if (hasLooked) refresh()
  })
}

// Not EventSource: it cannot show a token, and does not notice a connection that has gone silent.
async function readStream(end: AbortController) {
  let watchdog = setTimeout(() => end.abort(), silenceMax)
  try {
    const response = await send('api/v1/cluster/events', {
      headers: { Accept: 'text/event-stream', ...(lastId && { 'Last-Event-ID': lastId }) },
      signal: end.signal,
    })
    if (!response.ok || !response.body) return
    isStreamOpen.value = true
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader()
    let rest = ''
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      clearTimeout(watchdog)
      watchdog = setTimeout(() => end.abort(), silenceMax)
      const blocks = (rest + part.value).split('\n\n')
      rest = blocks.pop() ?? ''
      take(blocks)
    }
  } finally {
    clearTimeout(watchdog)
    end.abort()
  }
}

/** Follows the events for good. A hidden tab costs the server nothing, and catches up when it is shown. */
export async function followEvents() {
  let end = new AbortController()
  document.addEventListener('visibilitychange', () => (document.hidden ? end.abort() : refresh()))

  // Behind a proxy that holds streams back, the page polls.
  setInterval(() => !document.hidden && performance.now() - pulsedAt > pulseMax && refresh(), 1000)
  for (;;) {
    end = new AbortController()
    if (!document.hidden) {
      // However it ends, the page says that the stream is lost, and reads the cluster to tell why.
      await Promise.allSettled([readStream(end)])
      isStreamOpen.value = false
      refresh()
    }
    await new Promise((resolve) => setTimeout(resolve, reconnectPause))
  }
}
