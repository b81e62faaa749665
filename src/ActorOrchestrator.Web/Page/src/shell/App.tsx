import { useErrorBoundary, useLayoutEffect, useRef } from 'preact/hooks'
import { cluster, staleness } from '../api/cluster'
import { needsToken, signIn } from '../api/http'
import { refresh } from '../api/stream'
import type { ClusterInfo } from '../api/types'
import { Card, Empty } from '../parts/Card'
import { Dialog } from '../parts/Dialog'
import { Mark } from '../parts/Mark'
import { Age } from '../parts/Time'
import { targetOf } from './alerts'
import { showHelp, switchTheme } from './keyboard'
import { type Page, pagesOf } from './pages'
import { linkTo, pageName, parameter, setFilter } from './route'

export function App() {
  const info = cluster.value.data
  const page = pagesOf(info).find((one) => one.name === pageName.value)
  const heading = useRef<HTMLHeadingElement>(null)
  const shown = useRef(pageName.value)

  // Before the next key is handled: later, it would take the focus from where that key has put it.
  useLayoutEffect(() => {
    document.title = `${page?.title ?? 'Dashboard'} · ActorOrchestrator`
    if (shown.current !== pageName.value) heading.current?.focus()
    shown.current = pageName.value
  }, [page, pageName.value])

  return (
    <div class="shell">
      <button type="button" class="skip" onClick={() => heading.current?.focus()}>
        Skip to content
      </button>
      <Menu info={info} />
      <main>
        <div class="top">
          <h1 ref={heading} tabIndex={-1}>
            {page?.title ?? 'Dashboard'}
          </h1>
          <Freshness />
          <input
            id="filter"
            type="search"
            aria-label="Filter this page"
            placeholder="Filter  ( / )"
            value={parameter('q') ?? ''}
            onInput={(event) => setFilter(event.currentTarget.value)}
            onKeyDown={(event) => event.key === 'Escape' && heading.current?.focus()}
          />
        </div>
        {needsToken.value ? <TokenForm /> : <Stale />}
        {info && <Content key={pageName.value} page={page} info={info} />}
      </main>
      <Dialog />
    </div>
  )
}

function Menu({ info }: { info?: ClusterInfo }) {
  return (
    <header class="side">
      <div class="brand">
        <img src="icon.svg" alt="" />
        <div>
          <b>ActorOrchestrator</b>
          <code>{info?.root}</code>
        </div>
      </div>
      <nav aria-label="Pages">
        {pagesOf(info).map((page) => {
          const count = info?.concerns.filter((one) => targetOf(one).page === page.name).length
          return (
            <a
              key={page.name}
              href={linkTo(page.name)}
              aria-current={page.name === pageName.value ? 'page' : undefined}
            >
              {page.title}
              {!!count && (
                <span class="count">
                  {count}
                  <span class="unseen"> needing attention</span>
                </span>
              )}
            </a>
          )
        })}
      </nav>
      <div class="tools">
        <button type="button" onClick={switchTheme}>
          Theme
        </button>
        <button type="button" onClick={showHelp}>
          Shortcuts
        </button>
      </div>
    </header>
  )
}

function Freshness() {
  const info = cluster.value.data
  return (
    <span class="freshness">
      {staleness.value ? <Mark tone="warn">Stale</Mark> : info ? <Mark tone="good">Live</Mark> : <Mark>Loading</Mark>}
      {info && !info.allowsCommands && (
        <span class="muted" title="Changes require --allow-commands or DashboardOptions.AllowCommands.">
          read-only
        </span>
      )}
    </span>
  )
}

function Stale() {
  const stale = staleness.value
  return stale ? (
    <p class="notice warn stale">
      <b>
        {stale.of ? (
          <>
            This data is <Age of={stale.of} /> old.
          </>
        ) : (
          'There is no data yet.'
        )}
      </b>{' '}
      <span role="alert">{stale.why}</span>
    </p>
  ) : null
}

function TokenForm() {
  const submit = (event: SubmitEvent) => {
    event.preventDefault()
    signIn(`${new FormData(event.target as HTMLFormElement).get('token')}`)
    refresh()
  }
  return (
    <Card title="This cluster requires a token">
      <p>
        To get it, run <code>ao member token</code> with the cluster secret, or as the user who runs this server. It is
        stored until this tab is closed.
        {sessionStorage.getItem('ao-token') && ' The last token was rejected.'}
      </p>
      <form class="row" onSubmit={submit}>
        <input name="token" type="password" aria-label="Token" autocomplete="off" required />
        <button type="submit" class="primary">
          Sign in
        </button>
      </form>
    </Card>
  )
}

function Content({ page, info }: { page?: Page; info: ClusterInfo }) {
  const [failure] = useErrorBoundary((thrown) => console.error(thrown))
  return failure ? (
    <p class="notice bad">This page cannot be shown: {`${failure}`}. Reload it; the server may have been upgraded.</p>
  ) : page ? (
    <page.view info={info} />
  ) : (
    <Empty>
      There is no page named {pageName.value}. <a href={linkTo('overview')}>Go to the overview.</a>
    </Empty>
  )
}
