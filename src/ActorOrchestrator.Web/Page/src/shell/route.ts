import { computed, signal } from '@preact/signals'
import { takeTokenOfLink, withQuery } from '../api/http'

takeTokenOfLink()
const hash = signal(location.hash)
addEventListener('hashchange', () => {
  takeTokenOfLink()
  hash.value = location.hash
})

const parts = computed(() => /^#?\/?([^?]*)\??(.*)$/s.exec(hash.value) ?? [])

/** The page that the URL names. */
export const pageName = computed(() => parts.value[1] || 'overview')

/** What the URL says about that page: every state that is worth a link is kept there. */
export const parameter = (name: string) => new URLSearchParams(parts.value[2]).get(name) ?? undefined

type Parameters = Record<string, string | number | undefined>

export const linkTo = (page: string, parameters: Parameters = {}) => withQuery(`#/${page}`, parameters)

/** The present URL with other parameters. */
export const linkWith = (parameters: Parameters) =>
  linkTo(pageName.value, { ...Object.fromEntries(new URLSearchParams(parts.value[2])), ...parameters })

export function setFilter(text: string) {
  // Every list returns to its first page.
  const positions = [...new URLSearchParams(parts.value[2]).keys()].filter((name) => /Offset$|^from$/.test(name))
  const firstPages = Object.fromEntries(positions.map((name) => [name, undefined]))
  history.replaceState(null, '', linkWith({ ...firstPages, q: text || undefined }))
  hash.value = location.hash
}

/** Whether any of the texts passes the filter of the page. */
export function passes(...texts: unknown[]) {
  const wanted = parameter('q')?.toLowerCase()
  return !wanted || texts.some((text) => `${text ?? ''}`.toLowerCase().includes(wanted))
}
