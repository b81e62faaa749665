import type { ComponentType } from 'preact'
import type { ClusterInfo } from '../api/types'
import { Api } from '../pages/Api'
import { Changefeeds } from '../pages/Changefeeds'
import { Election } from '../pages/Election'
import { Entities } from '../pages/Entities'
import { Jobs } from '../pages/Jobs'
import { Journal } from '../pages/Journal'
import { Keys } from '../pages/Keys'
import { Locks } from '../pages/Locks'
import { Overview } from '../pages/Overview'
import { Schedules } from '../pages/Schedules'
import { Sources } from '../pages/Sources'
import { Store } from '../pages/Store'
import { Tasks } from '../pages/Tasks'
import { Trees } from '../pages/Trees'

export interface Page {
  name: string
  title: string
  /** Typed after g. */
  key: string
  view: ComponentType<{ info: ClusterInfo }>
  /** Whether the cluster has anything of this kind. */
  applies?: (info: ClusterInfo) => boolean
}

const migrates = (info: ClusterInfo) => info.migration !== null

export const pages: Page[] = [
  { name: 'overview', title: 'Overview', key: 'o', view: Overview },
  { name: 'election', title: 'Election', key: 'e', view: Election },
  { name: 'trees', title: 'Actor trees', key: 'r', view: Trees },
  {
    name: 'entities',
    title: 'Entities',
    key: 'n',
    view: Entities,
    applies: (info) => info.entityKinds > 0,
  },
  { name: 'jobs', title: 'Jobs', key: 'b', view: Jobs, applies: (info) => info.jobs > 0 },
  { name: 'schedules', title: 'Schedules', key: 'h', view: Schedules, applies: (info) => info.schedules > 0 },
  { name: 'keys', title: 'Keys', key: 'k', view: Keys },
  { name: 'sources', title: 'Sources', key: 's', view: Sources, applies: migrates },
  { name: 'tasks', title: 'Tasks', key: 't', view: Tasks, applies: migrates },
  { name: 'locks', title: 'Schema locks', key: 'l', view: Locks, applies: migrates },
  {
    name: 'changefeeds',
    title: 'Changefeeds',
    key: 'c',
    view: Changefeeds,
    applies: (info) => info.changefeeds !== null,
  },
  { name: 'store', title: 'Store', key: 'd', view: Store },
  { name: 'journal', title: 'Journal', key: 'j', view: Journal },
  { name: 'api', title: 'API', key: 'a', view: Api },
]

export const pagesOf = (info?: ClusterInfo) => pages.filter((page) => !page.applies || (info && page.applies(info)))
