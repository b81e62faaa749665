import type { ComponentChildren } from 'preact'

export type Tone = 'good' | 'warn' | 'bad' | 'lead' | 'idle'

/** A state as a word. Each tone has a shape of its own, so that colour is never the only sign. */
export const Mark = ({ tone = 'idle', children }: { tone?: Tone; children: ComponentChildren }) => (
  <span class={`mark ${tone}`}>{children}</span>
)

/** A part of a whole, with its figure in words. */
export const Bar = ({ part, tone = 'lead', children }: { part: number; tone?: Tone; children: ComponentChildren }) => (
  <span class="bar">
    <span class={`track ${tone}`}>
      <span style={{ width: `${Math.max(0, Math.min(1, part)) * 100}%` }} />
    </span>
    <span>{children}</span>
  </span>
)
