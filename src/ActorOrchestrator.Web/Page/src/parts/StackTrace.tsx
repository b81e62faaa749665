// A frame reads "at Method(…) in File.cs:line 12". The method is what a reader looks for.
export const StackTrace = ({ text }: { text: string }) => (
  <pre class="value">
    {text.split(/\r?\n/).map((frame, index) => {
      const [method, file] = frame.trim().split(/(?<=\)) (?=in )/)
      return (
        <span key={index} class="frame">
          {method} {file && <span class="muted">{file}</span>}
        </span>
      )
    })}
  </pre>
)
