import { type ComponentChildren, createContext } from 'preact'

/** Whether tables apply the filter of the page themselves, which is right only if they have a whole list. */
export const FiltersRows = createContext(true)

/** Its tables show all their rows: the server has already searched, or they belong to one item that was found. */
export const Unfiltered = ({ children }: { children: ComponentChildren }) => (
  <FiltersRows.Provider value={false}>{children}</FiltersRows.Provider>
)
