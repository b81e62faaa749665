import { path } from '../api/http'
import { useOnce } from '../api/live'
import type { AoError } from '../api/types'
import { Facts, Loaded } from './Card'
import { openDialog } from './Dialog'
import { Prose } from './Prose'

/** The code of an error; it opens its cause and workaround. */
export const ErrorCode = ({ code }: { code: string | null }) =>
  code ? (
    <button type="button" class="code" onClick={() => openDialog(code, <Explanation code={code} />)}>
      {code}
    </button>
  ) : null

const Explanation = ({ code }: { code: string }) => (
  <Loaded live={useOnce<AoError>(path`errors/${code}`)}>
    {(line) => (
      <Facts of={{ Error: line.message, Cause: line.cause, 'What to do': <Prose text={line.workaround} /> }} />
    )}
  </Loaded>
)

/** What to do about an error, if the catalogue knows and the message before it has not said so. */
export function Workaround({ code, after }: { code: string; after: string }) {
  const remedy = useOnce<AoError>(path`errors/${code}`).data?.workaround

  // Where the catalogue's sentence ends with a command, the message continues with its arguments.
  return remedy && !after.includes(remedy.replace(/\.$/, '')) ? (
    <span class="muted">
      {' '}
      <Prose text={remedy} />
    </span>
  ) : null
}
