namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>Files in memory, for a server that keeps nothing: they are gone with this object.</summary>
internal sealed class MemoryDisk : IDisk
{
    private readonly Lock _gate = new();
    private readonly SortedDictionary<string, MemoryFile> _files = new(StringComparer.Ordinal);
    private readonly HashSet<string> _locked = new(StringComparer.Ordinal);

    /// <inheritdoc/>
    public IDiskFile? Open(string path, FileAccess access)
    {
        lock (_gate)
        {
            return _files.GetValueOrDefault(path);
        }
    }

    /// <inheritdoc/>
    public IDiskFile Create(string path)
    {
        lock (_gate)
        {
            return _files[path] = new MemoryFile();
        }
    }

    /// <inheritdoc/>
    public void Rename(string from, string to)
    {
        lock (_gate)
        {
            _files[to] = _files[from];
            _files.Remove(from);
        }
    }

    /// <inheritdoc/>
    public void Delete(string path)
    {
        lock (_gate)
        {
            _files.Remove(path);
        }
    }

    /// <inheritdoc/>
    public ImmutableArray<string> List(string folder)
    {
        lock (_gate)
        {
            string start = folder + Path.DirectorySeparatorChar;
            return
            [
                .. _files.Keys.Where(path => path.StartsWith(start, StringComparison.Ordinal))
                    .Select(path => path[start.Length..].Split(Path.DirectorySeparatorChar)[0])
                    .Distinct(StringComparer.Ordinal),
            ];
        }
    }

    /// <summary>Does nothing: a folder is there when a file is in it.</summary>
    public void CreateFolder(string folder)
    {
    }

    /// <summary>Does nothing: there is no disk.</summary>
    public void FlushFolder(string folder)
    {
    }

    /// <inheritdoc/>
    public IDisposable? TryLock(string path, out int owner)
    {
        owner = Environment.ProcessId;
        lock (_gate)
        {
            return _locked.Add(path) ? new Held(this, path) : null;
        }
    }

    private sealed class Held(MemoryDisk disk, string path) : IDisposable
    {
        public void Dispose()
        {
            lock (disk._gate)
            {
                disk._locked.Remove(path);
            }
        }
    }
}
