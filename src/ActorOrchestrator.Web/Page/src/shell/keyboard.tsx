import { cluster } from '../api/cluster'
import { openDialog } from '../parts/Dialog'
import { pagesOf } from './pages'
import { linkTo } from './route'

const root = document.documentElement
root.style.colorScheme = localStorage.getItem('ao-theme') ?? ''

/** Switches between light and dark. Back at the system's choice, it follows the system again. */
export function switchTheme() {
  const system = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light'
  const next = (root.style.colorScheme || system) === 'dark' ? 'light' : 'dark'
  root.style.colorScheme = next === system ? '' : next
  if (next === system) localStorage.removeItem('ao-theme')
  else localStorage.setItem('ao-theme', next)
}

export function showHelp() {
  const keys = [
    ...pagesOf(cluster.value.data).map((page) => [`g ${page.key}`, page.title]),
    ['/', 'Filter this page'],
    ['t', 'Toggle light or dark theme'],
    ['?', 'Show this help'],
    ['Esc', 'Close the dialog or leave the filter'],
  ]
  openDialog(
    'Keyboard shortcuts',
    <dl class="keys">
      {keys.map(([key, what]) => (
        <div key={key}>
          <dt>
            <kbd>{key}</kbd>
          </dt>
          <dd>{what}</dd>
        </div>
      ))}
    </dl>,
  )
}

export function listenToKeys() {
  let isGoing = false
  addEventListener('keydown', (event) => {
    const isTyping = event.target instanceof Element && event.target.closest('input, textarea, select, dialog')
    if (isTyping || event.metaKey || event.ctrlKey !== event.altKey || event.key === 'Shift') return
    const page = isGoing && pagesOf(cluster.value.data).find((one) => one.key === event.key)
    if (page) location.hash = linkTo(page.name)
    else if (event.key === '/') document.getElementById('filter')?.focus()
    else if (event.key === '?') showHelp()
    else if (event.key === 't' && !isGoing) switchTheme()
    if (page || event.key === '/') event.preventDefault()
    isGoing = event.key === 'g'
  })
}
