import type { ClusterMember, TreeStatus } from '../api/types'
import { duration, sentence } from './format'
import { Bar, Mark, type Tone } from './Mark'

export function roleOf({ place, status, silence, address }: ClusterMember): [Tone, string] {
  if (silence && address) return ['warn', place === 0 ? 'leader, not responding' : 'not responding']
  if (status && !silence && status.phase !== 'running') return ['warn', status.phase]
  if (place === 0) return ['lead', 'leader']
  if (place !== null) return ['good', place === 1 ? 'next in line' : `place ${place} in line`]
  return ['idle', status?.isEvicted ? 'evicted' : 'not campaigning']
}

export function Role({ member }: { member: ClusterMember }) {
  const [tone, word] = roleOf(member)
  return <Mark tone={tone}>{word}</Mark>
}

/** A lease is renewed after a third of its time, so one below half is not being renewed. */
export const Lease = ({ member: { leaseRemaining: left, leaseTtl: all } }: { member: ClusterMember }) =>
  left === null || !all ? (
    <span class="muted">expired</span>
  ) : (
    <Bar part={left / all} tone={left < Math.floor(all / 2) ? 'warn' : 'good'}>
      {duration(left)} of {duration(all)}
    </Bar>
  )

/** Why a reactor does not tick, as a sentence. */
export function whyNoTick(tree: TreeStatus) {
  // What an idle reactor waits for can begin with a member's name, whose case must stay.
  if (tree.phase === 'idle') return sentence(`Not running${tree.waitsFor && `: ${tree.waitsFor}`}`)
  if (tree.waitsFor) return sentence(tree.waitsFor.charAt(0).toUpperCase() + tree.waitsFor.slice(1))
  return tree.phase === 'ready' ? 'The reactor is ticking.' : `The reactor is ${tree.phase}.`
}

/** Why nothing is known of a member's reactors. */
export const whyUnknown = (member: ClusterMember) =>
  member.address
    ? sentence(`The member is not responding: ${member.silence}`)
    : 'The member publishes no address. Set options.Advanced.Address to its URL to see its reactors here.'
