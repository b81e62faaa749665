import type { JobText } from '../api/types'
import { indented, unescaped } from './format'

/** A value, a checkpoint or a message of a job. */
export const Stored = ({ title, of, absent }: { title: string; of: JobText | null; absent?: string }) => (
  <>
    <h3>{title}</h3>
    {of ? (
      <pre class="value">{of.isCut && /^[{["]/.test(of.text) ? unescaped(of.text) : indented(of.text)}</pre>
    ) : (
      <p class="muted">{absent}</p>
    )}
    {of?.isCut && <p class="muted">The text is truncated.</p>}
    {of?.isMasked && <p class="muted">Secrets are masked.</p>}
  </>
)
