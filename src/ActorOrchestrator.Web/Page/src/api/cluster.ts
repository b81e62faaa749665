import { computed, signal } from '@preact/signals'
import { needsToken, read } from './http'
import { follow, type Live, now, setClock } from './live'
import type { ClusterInfo } from './types'

/** A look can take two seconds longer than its pause while a member hangs. */
const graceSeconds = 6

export const cluster = signal<Live<ClusterInfo>>({})

/** Why what is shown may be out of date, and of when it is; undefined while it is fresh. */
export const staleness = computed(() => {
  const { data, error } = cluster.value
  const of = data?.readAt ? Date.parse(data.readAt) : undefined
  const isOld = data && of && now.value - of > (2 * data.interval + graceSeconds) * 1000
  const why = error?.message ?? data?.failure ?? (isOld ? 'The server is responding slowly.' : undefined)
  return why ? { why, of } : undefined
})

export const followCluster = () =>
  follow(
    async () => {
      const info = await read<ClusterInfo>('cluster')
      setClock(info.now)
      needsToken.value = false
      return info
    },
    (live) => {
      cluster.value = live
    },
  )
