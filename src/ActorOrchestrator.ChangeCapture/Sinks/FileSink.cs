using System.Globalization;
using System.Text;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.ChangeCapture.Sinks;

/// <summary>Appends lines of JSON to <c>{schema}.{table}.{epoch}.{n}.jsonl</c>. It only ever writes to files that it
/// has created, so two writers never share one, and only the last line of a file can be torn.</summary>
/// <remarks><para>A batch that fails is taken back from all its files, and repeated into new ones. Lines that were not
/// flushed can turn into zeros later, which would tear a file in its middle.</para></remarks>
internal sealed class FileSink : ICheckedSink
{
    private const int BufferBytes = 64 << 10;

    private readonly SinkContext _context;
    private readonly string _folder;
    private readonly DiskFlush _flush;
    private readonly MessageWriter _messages;
    private readonly TableCache<ChangeTable, string> _stems = new(table => StemOf(table.Id));
    private readonly Dictionary<string, string> _files = new(StringComparer.Ordinal);

    // The files of a batch that is not on the disk, each with its length before that batch.
    private readonly List<(string Path, long Length)> _unflushed = [];

    // The number of each stem's last file. A reader may have seen a file that was taken back, so none is used twice.
    private readonly Dictionary<string, long> _numbers = new(StringComparer.Ordinal);

    public FileSink(SinkContext context, DiskFlush? flush = null)
    {
        (_context, _folder, _messages) = (context, context.Options["folder"], new MessageWriter(context.Spec));
        _flush = flush ?? DiskFlush.Default;
    }

    /// <summary>What the names of a table's files begin with.</summary>
    public static string StemOf(QualifiedName table) => $"{Escape(table.Schema)}.{Escape(table.Table)}";

    public ValueTask WriteAsync(ReadOnlyMemory<Change> batch, CancellationToken cancel) =>
        new(Task.Run(() => Guarded(() => Write(batch.ToArray())), cancel));

    public Task CheckAsync(CancellationToken cancel) => Task.Run(
        () => Guarded(() =>
        {
            var nearest = new DirectoryInfo(_folder);
            while (!Path.Exists(nearest.FullName) && nearest.Parent is { } parent)
            {
                nearest = parent;
            }

            File.Create(Path.Combine(nearest.FullName, Path.GetRandomFileName()), 1, FileOptions.DeleteOnClose)
                .Dispose();
        }),
        cancel);

    public ValueTask DisposeAsync()
    {
        _messages.Dispose();
        return ValueTask.CompletedTask;
    }

    private static string Escape(string name) => string.Concat(name.EnumerateRunes().Select(one =>
        Rune.IsLetterOrDigit(one) || one.Value is '_' or '-'
            ? $"{one}"
            : string.Concat(Encoding.UTF8.GetBytes($"{one}").Select(code => $"%{code:X2}"))));

    private void Guarded(Action work)
    {
        try
        {
            work();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new SinkException($"Cannot write to {_folder}: {failure.Message}", innerException: failure);
        }
    }

    private void Write(Change[] batch)
    {
        // What could not be taken back when it failed must go before anything follows it.
        TakeBack();
        try
        {
            Append(batch);
            _unflushed.Clear();
        }
        catch
        {
            _files.Clear();
            TakeBack();
            throw;
        }
    }

    private void Append(Change[] batch)
    {
        DateTimeOffset now = _context.Time.GetUtcNow();
        bool hasCreated = false;
        foreach (IGrouping<string, Change> table in
            batch.Where(_messages.Sends).GroupBy(change => _stems[change.Table], StringComparer.Ordinal))
        {
            _context.RequireSession();
            bool isNew = !_files.TryGetValue(table.Key, out string? path) || !File.Exists(path);
            using FileStream file = isNew ? Create(table.Key) : Open(path!, FileMode.Append);
            _unflushed.Add((file.Name, file.Position));
            foreach (Change change in table)
            {
                file.Write(_messages.EntryOf(change, now));
                file.WriteByte((byte)'\n');
            }

            _flush.File(file);
            hasCreated |= isNew;
            _files[table.Key] = file.Position < Limits.SinkFileBytes ? file.Name : "";
        }

        if (hasCreated)
        {
            _flush.Folder(_folder);
        }
    }

    private void TakeBack()
    {
        // All are cut before the first is flushed, which fails for as long as the disk does.
        foreach ((string path, long length) in _unflushed.Where(file => File.Exists(file.Path)))
        {
            if (length == 0)
            {
                File.Delete(path);
                continue;
            }

            using FileStream file = Open(path, FileMode.Open);
            file.SetLength(Math.Min(length, file.Length));
        }

        foreach ((string path, _) in _unflushed.Where(file => File.Exists(file.Path)))
        {
            using FileStream file = Open(path, FileMode.Open);
            _flush.File(file);
        }

        _unflushed.Clear();
    }

    /// <summary>The number follows the highest that is there, so names keep their order when old files are deleted.
    /// </summary>
    private FileStream Create(string stem)
    {
        string start = string.Create(CultureInfo.InvariantCulture, $"{stem}.{_context.Epoch:D12}.");
        _flush.CreateFolder(_folder);
        long last = new DirectoryInfo(_folder).EnumerateFiles($"{start}*.jsonl")
            .Select(file => long.TryParse(
                file.Name.AsSpan()[start.Length..^".jsonl".Length], CultureInfo.InvariantCulture, out long n) ? n : 0)
            .Append(_numbers.GetValueOrDefault(stem)).Max();
        string name = string.Create(CultureInfo.InvariantCulture, $"{start}{last + 1:D6}.jsonl");
        FileStream created = Open(Path.Combine(_folder, name), FileMode.CreateNew);
        _numbers[stem] = last + 1;
        return created;
    }

    private static FileStream Open(string path, FileMode mode) =>
        new(path, mode, FileAccess.Write, FileShare.Read | FileShare.Delete, BufferBytes);
}
