using System.Text.Json;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.EventLog;

/// <summary>Reads the files of a folder one after the other, and waits at the end for more.</summary>
/// <remarks>A line ends with LF or CRLF. The last one of a file may have no end if nothing can follow: in a dump, and
/// when there is a next file. Else it is still being written, and read when its end is there.</remarks>
/// <param name="files">The files.</param>
/// <param name="folder">Where they are.</param>
/// <param name="dump">Of a dump, whose files are complete: the folder that people know it by.</param>
internal sealed class LogReader(ISourceFiles files, string folder, string? dump = null)
{
    private readonly LineParser _parser = new();
    private byte[] _buffer = GC.AllocateUninitializedArray<byte>(64 << 10);
    private int _from;
    private int _to;
    private bool _isWithoutEnd;

    /// <summary>Where the files are.</summary>
    public string Folder => folder;

    /// <summary>Before the next event.</summary>
    public LogPosition Position { get; private set; } = LogPosition.Start;

    /// <summary>Bytes of the last line, if the last look has found no end of it.</summary>
    public int Unfinished { get; private set; }

    /// <summary>Goes anywhere.</summary>
    public void Seek(LogPosition position)
    {
        if (position != Position)
        {
            Position = position;
            _from = _to = 0;
        }
    }

    /// <returns>Null if there is none yet.</returns>
    /// <exception cref="RunnerException">AO-WRK-4212 or 4214.</exception>
    public LogEvent? Next()
    {
        while (TryLine(out int length))
        {
            int whole = length + (_isWithoutEnd ? 0 : 1);
            LogPosition end = Position with { Offset = Position.Offset + whole };
            LogEvent? read;
            try
            {
                read = _parser.Parse(_buffer.AsSpan(_from, length), Position, end);
            }
            catch (Exception wrong) when (wrong is JsonException or ArgumentException or InvalidOperationException)
            {
                // The last two are what bytes that are no UTF-8 become.
                long column = (wrong as JsonException)?.BytePositionInLine ?? 0;
                string torn = _isWithoutEnd ? ", and the file ends in the middle of this line" : "";
                throw Malformed($"{wrong.Message.Split(" LineNumber")[0].TrimEnd('.')}{torn}", column, wrong);
            }

            _from += whole;
            Position = end;
            if (read is not null)
            {
                return read;
            }
        }

        return null;
    }

    /// <summary>Bytes before the position, and bytes that there are.</summary>
    public (long Done, long Known) Progress()
    {
        long done = Position.Offset;
        long known = 0;
        foreach (string file in Files())
        {
            long length = files.Length(PathOf(file));
            known += length;
            done += string.CompareOrdinal(file, Position.File) < 0 ? length : 0;
        }

        return (done, known);
    }

    private bool TryLine(out int length)
    {
        (_isWithoutEnd, Unfinished) = (false, 0);
        while ((length = _buffer.AsSpan(_from, _to - _from).IndexOf((byte)'\n')) < 0)
        {
            if (Fill())
            {
                continue;
            }

            // The last lines of this file may have been written between the look at its end and the look at the folder.
            string? next = NextFile();
            if (next is not null && Fill())
            {
                continue;
            }

            if (_from != _to)
            {
                CheckLineEnds();
                length = _to - _from;
                _isWithoutEnd = next is not null || dump is not null;
                Unfinished = _isWithoutEnd ? 0 : length;
                return _isWithoutEnd;
            }

            if (next is null)
            {
                return false;
            }

            Seek(new LogPosition(next, 0));
        }

        return true;
    }

    private bool Fill()
    {
        if (Position.File is "")
        {
            return false;
        }

        _buffer.AsSpan(_from, _to - _from).CopyTo(_buffer);
        (_from, _to) = (0, _to - _from);
        if (_to == _buffer.Length)
        {
            if (_to >= Limits.LogLine)
            {
                throw Malformed($"The line is longer than {Limits.LogLine} bytes", 0, null);
            }

            Array.Resize(ref _buffer, _buffer.Length * 2);
        }

        int read;
        try
        {
            read = files.Read(PathOf(Position.File), Position.Offset + _to, _buffer.AsSpan(_to));
        }
        catch (IOException gone) when (gone is FileNotFoundException or DirectoryNotFoundException)
        {
            throw Gone(gone);
        }

        _to += read;
        return read > 0;
    }

    /// <returns>Null if no file follows yet.</returns>
    private string? NextFile()
    {
        string current = Position.File;
        string[] names = Files();
        if (current is not "" && files.Length(PathOf(current)) < Position.Offset)
        {
            throw Gone(null);
        }

        return names.FirstOrDefault(name => string.CompareOrdinal(name, current) > 0);
    }

    private void CheckLineEnds()
    {
        if (_buffer.AsSpan(_from, _to - _from).TrimEnd((byte)'\r').Contains((byte)'\r'))
        {
            throw Malformed("Its lines end with CR alone. Save the file with LF or CRLF", 0, null);
        }
    }

    private string[] Files() =>
        [.. files.List(folder).Where(name => name.EndsWith(".jsonl", StringComparison.Ordinal))];

    private string PathOf(string file) => $"{folder}/{file}";

    private string Shown => $"{dump ?? folder}/{Position.File}";

    private RunnerException Gone(Exception? cause) => new(
        "AO-WRK-4214",
        $"{Shown} is missing, or shorter than the {Position.Offset} bytes already read. Restore it, or start the task "
        + "again with --remove-meta.",
        cause: cause)
    {
        IsWorkerSpecific = true,
    };

    private RunnerException Malformed(string reason, long column, Exception? cause)
    {
        // Only now does anybody want to know the number of the line.
        long line = 1;
        Span<byte> part = new byte[64 << 10];
        for (long at = 0; at < Position.Offset;)
        {
            int read = files.Read(PathOf(Position.File), at, part);
            if (read is 0)
            {
                break;
            }

            line += part[..(int)Math.Min(read, Position.Offset - at)].Count((byte)'\n');
            at += read;
        }

        return new RunnerException(
            "AO-WRK-4212",
            $"{Shown}, line {line}, column {column + 1}: {reason}. Fix the line, and run ao dm task resume <task>.",
            cause: cause);
    }
}
