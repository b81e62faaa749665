using System.Text;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Serving;

/// <summary>The streams and files of <c>--log-outputs</c>. Thread-safe.</summary>
/// <remarks>The log never stops the store: the lines of an output that fails go to standard error, after one that says
/// why.</remarks>
internal sealed class LogOutputs : IDisposable
{
    private const string Stderr = "stderr";
    private const string Stdout = "stdout";

    private readonly Lock _gate = new();
    private readonly Shell _shell;
    private readonly Func<string, string> _warning;
    private readonly ImmutableArray<string> _others;
    private readonly Dictionary<string, FileStream> _files = new(StringComparer.Ordinal);
    private readonly HashSet<string> _failing = new(StringComparer.Ordinal);

    /// <param name="names">As etcd takes them; none is standard error.</param>
    /// <param name="shell">Has the streams, and the folder of relative paths.</param>
    /// <param name="warning">Makes a line of the log from a sentence.</param>
    public LogOutputs(ImmutableArray<string> names, Shell shell, Func<string, string> warning)
    {
        ImmutableArray<string> all =
            [.. names.Select(Normalize).DefaultIfEmpty(Stderr).Distinct(StringComparer.Ordinal)];
        (_shell, _warning, _others) = (shell, warning, all.Remove(Stderr, StringComparer.Ordinal));
        HasStderr = _others.Length < all.Length;
    }

    /// <summary>Whether standard error is one of them.</summary>
    public bool HasStderr { get; }

    /// <summary>Writes a line to each.</summary>
    public void WriteLine(string line)
    {
        lock (_gate)
        {
            bool isWritten = true;
            foreach (string name in _others)
            {
                isWritten &= TryWrite(name, line + "\n");
            }

            if (HasStderr || !isWritten)
            {
                _shell.Error.WriteLine(line);
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (_gate)
        {
            foreach (FileStream file in _files.Values)
            {
                file.Dispose();
            }

            _files.Clear();
        }
    }

    // Under systemd, standard error is the journal.
    private static string Normalize(string name) => name switch
    {
        "default" or "systemd/journal" or "/dev/stderr" => Stderr,
        "/dev/stdout" => Stdout,
        _ => name,
    };

    private bool TryWrite(string name, string text)
    {
        try
        {
            if (name is Stdout)
            {
                _shell.Out.Write(text);
                _shell.Out.Flush();
            }
            else
            {
                Append(name, text);
            }

            _failing.Remove(name);
            return true;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            if (_failing.Add(name))
            {
                _shell.Error.WriteLine(_warning(UserText.Escape(
                    $"The log cannot be written to {name}, and goes to standard error: {failure.Message}")));
            }

            return false;
        }
    }

    private void Append(string name, string text)
    {
        if (!_files.TryGetValue(name, out FileStream? file))
        {
            _files[name] = file = new FileStream(
                Path.Combine(_shell.Folder, name), FileMode.OpenOrCreate, FileAccess.Write,
                FileShare.ReadWrite | FileShare.Delete, bufferSize: 0);
        }

        // .NET's append mode keeps a position of its own, which is wrong once logrotate has truncated the file.
        if (file.CanSeek)
        {
            file.Seek(0, SeekOrigin.End);
        }

        file.Write(Encoding.UTF8.GetBytes(text));
    }
}
