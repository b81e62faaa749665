import { useState } from 'preact/hooks'
import { errorOf, send, withQuery } from '../api/http'
import { useOnce } from '../api/live'
import { Card, Loaded } from '../parts/Card'
import { indented } from '../parts/format'
import { passes } from '../shell/route'

interface Parameter {
  name: string
  in: 'path' | 'query'
  required: boolean
  description: string
  schema: { type: string; enum?: string[] }
}

interface Operation {
  tags: [string]
  summary: string
  parameters: Parameter[]
  requestBody?: object
}

interface Document {
  paths: Record<string, Record<string, Operation>>
}

type Route = Operation & { path: string; method: string }

export const Api = () => (
  <>
    <p>
      The dashboard gets all its data from these routes. The OpenAPI document is{' '}
      <a href="openapi/v1.json">openapi/v1.json</a>.
    </p>
    <Loaded live={useOnce<Document>('../../openapi/v1.json')}>
      {({ paths }) => {
        const routes = Object.entries(paths)
          .flatMap(([path, methods]) =>
            Object.entries(methods).map(([method, one]) => ({ ...one, path, method: method.toUpperCase() })),
          )
          .filter((route) => passes(route.path, route.summary))
        return [...Map.groupBy(routes, (route) => route.tags[0])].map(([tag, some]) => (
          <Card key={tag} title={tag}>
            <div>
              {some.map((route) => (
                <Trial key={route.method + route.path} route={route} />
              ))}
            </div>
          </Card>
        ))
      }}
    </Loaded>
  </>
)

function urlOf(route: Route, form: FormData) {
  let url = route.path.slice(1)
  for (const { name, schema, in: place } of route.parameters) {
    const value = `${form.get(name)}`
    if (place === 'path') url = url.replace(`{${name}}`, encodeURIComponent(value))
    else if (value) url = withQuery(url, { [name]: schema.type === 'array' ? value.split(/\s*,\s*/) : value })
  }
  return url
}

function Trial({ route }: { route: Route }) {
  const [answer, setAnswer] = useState<string>()
  const submit = async (event: SubmitEvent) => {
    event.preventDefault()
    const form = new FormData(event.target as HTMLFormElement)
    const url = urlOf(route, form)
    try {
      const response = await send(url, { method: route.method, body: form.get('body') })
      setAnswer(`${route.method} ${response.url}\n${response.status}\n\n${indented(await response.text())}`)
    } catch (thrown) {
      setAnswer(errorOf(thrown).message)
    }
  }
  return (
    <details class="route">
      <summary>
        <span class={`method ${route.method === 'GET' ? 'lead' : 'warn'}`}>{route.method}</span>{' '}
        <code>{route.path}</code> <span class="muted">{route.summary}</span>
      </summary>
      <form class="fields" onSubmit={submit}>
        {route.parameters.map((parameter) => (
          <Field key={parameter.name} of={parameter} />
        ))}
        {route.requestBody && (
          <label>
            Body <textarea name="body" rows={3} />
          </label>
        )}
        <button type="submit" class="primary">
          Send
        </button>
      </form>
      {answer && <pre class="answer">{answer}</pre>}
    </details>
  )
}

function Field({ of: { name, required, description, schema } }: { of: Parameter }) {
  // A command is a preview unless the user chooses otherwise.
  const choices = schema.enum ?? (schema.type === 'boolean' && [...(name === 'dryRun' ? [] : ['']), 'true', 'false'])
  return (
    // biome-ignore lint/a11y/noLabelWithoutControl: either branch is one
    <label>
      <span>
        <code>{name}</code> <span class="muted">{description}</span>
      </span>
      {choices ? (
        <select name={name}>
          {choices.map((choice) => (
            <option key={choice}>{choice}</option>
          ))}
        </select>
      ) : (
        <input name={name} required={required} spellcheck={false} />
      )}
    </label>
  )
}
