import { path } from '../api/http'
import { useOnce } from '../api/live'
import type { AoError } from '../api/types'
import { Facts, Loaded } from './Card'
import { openDialog } from './Dialog'
import { Prose } from './Prose'

/** What the placeholders of a remedy, such as <task>, stand for here. */
type Names = Record<string, string | undefined>

const shellWord = (name: string) => (/^[\w.:/@+=-]+$/.test(name) ? name : `'${name.replaceAll("'", `'\\''`)}'`)

const remedyOf = ({ workaround }: AoError, names: Names = {}) =>
  workaround.replace(/<(task|source)>/g, (placeholder, what) => (names[what] ? shellWord(names[what]) : placeholder))

/** The code of an error; it opens its cause and workaround. */
export const ErrorCode = ({ code, names }: { code: string | null; names?: Names }) =>
  code ? (
    <button type="button" class="code" onClick={() => openDialog(code, <Explanation code={code} names={names} />)}>
      {code}
    </button>
  ) : null

const Explanation = ({ code, names }: { code: string; names?: Names }) => (
  <Loaded live={useOnce<AoError>(path`errors/${code}`)}>
    {(line) => (
      <Facts of={{ Error: line.message, Cause: line.cause, 'What to do': <Prose text={remedyOf(line, names)} /> }} />
    )}
  </Loaded>
)

/** What to do about an error, if the catalogue knows and the message before it has not said so. */
export function Workaround({ code, after, names }: { code: string; after: string; names?: Names }) {
  const line = useOnce<AoError>(path`errors/${code}`).data
  return line && !after.includes(remedyOf(line, names)) ? (
    <span class="muted">
      {' '}
      <Prose text={remedyOf(line, names)} />
    </span>
  ) : null
}
