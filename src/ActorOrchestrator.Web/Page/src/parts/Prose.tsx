/** A sentence of the server, character by character; what stands between backticks is set as code. */
export const Prose = ({ text }: { text?: string | null }) => (
  <>
    {text?.split(/(`[^`]*`(?:\.`[^`]*`)*)/).map((part, index) => (index % 2 ? <code key={index}>{part}</code> : part))}
  </>
)
