import { useEffect, useState } from 'preact/hooks'
import { call, errorOf, path } from '../api/http'
import { useLive } from '../api/live'
import type { TaskDetail, TaskTables } from '../api/types'
import { Card, Empty, Loaded } from '../parts/Card'
import { indented, utc } from '../parts/format'
import { Prose } from '../parts/Prose'

/** The errors, the tables and the file of one task. */
export function TaskDetails({ task }: { task: string }) {
  const [showsTables, setShowsTables] = useState(false)
  return (
    <Loaded live={useLive<TaskDetail>(path`tasks/${task}`, 2000)}>
      {({ errors, file }) => (
        <>
          <Card title="Errors">
            {errors.length ? (
              <ul class="concerns">
                {errors.toReversed().map((one) => (
                  <li key={one.id}>
                    <span>
                      <time class="muted">{utc(one.at)}</time> <Prose text={one.cause} />
                    </span>
                  </li>
                ))}
              </ul>
            ) : (
              <Empty>The journal has no errors for this task.</Empty>
            )}
          </Card>
          <Card title="Tables">
            {showsTables ? (
              <Tables task={task} />
            ) : (
              <p>
                <button type="button" onClick={() => setShowsTables(true)}>
                  Load tables from the sources
                </button>
              </p>
            )}
          </Card>
          <Card title="Configuration">
            <pre>{indented(file)}</pre>
          </Card>
        </>
      )}
    </Loaded>
  )
}

// Asked once, also after a failure: each request logs in to every server of the task.
function Tables({ task }: { task: string }) {
  const [text, setText] = useState('Loading…')
  useEffect(() => {
    call<TaskTables>(path`tasks/${task}/tables`).then(
      ({ lines }) => setText(lines.join('\n') || 'The sources are event logs. Run ao dm downstream tables.'),
      (thrown) => setText(errorOf(thrown).message),
    )
  }, [task])
  return <pre>{text}</pre>
}
