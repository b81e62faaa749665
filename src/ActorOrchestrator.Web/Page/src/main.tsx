import { render } from 'preact'
import { followCluster } from './api/cluster'
import { followEvents } from './api/stream'
import { App } from './shell/App'
import { listenToKeys } from './shell/keyboard'
import './styles/base.css'
import './styles/shell.css'
import './styles/parts.css'
import './styles/tables.css'
import './styles/pictures.css'
import './styles/locks.css'

followCluster()
void followEvents()
listenToKeys()
render(<App />, document.getElementById('app') ?? document.body)
