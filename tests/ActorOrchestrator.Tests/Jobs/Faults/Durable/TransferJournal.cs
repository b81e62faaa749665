namespace ActorOrchestrator.Tests.Jobs.Faults.Durable;

/// <summary>What the callers of all processes have noted about their transfers, outside etcd.</summary>
internal sealed class TransferJournal
{
    private readonly WitnessReader _reader;
    private readonly HashSet<long> _submitted = [];
    private readonly HashSet<long> _answered = [];
    private int _read;

    /// <param name="parent">The folder of the run.</param>
    public TransferJournal(string parent)
    {
        Folder = Directory.CreateDirectory(Path.Combine(parent, "transfers")).FullName;
        _reader = new WitnessReader(Folder);
    }

    public string Folder { get; }

    /// <summary>Whether the callers are asked to submit no further transfers.</summary>
    public bool IsClosing => File.Exists(ClosingFile);

    private string ClosingFile => Path.Combine(Folder, "closing");

    public void Close() => File.WriteAllText(ClosingFile, "");

    public IReadOnlyList<Entry> Read() => _reader.Read();

    /// <summary>The transfers of which no caller knows that they are stored.</summary>
    public long[] Unanswered()
    {
        foreach (Entry entry in Read().Skip(_read))
        {
            _read++;
            if (entry.Act is Act.Submitted)
            {
                _submitted.Add(entry.Number);
            }
            else if (entry.Act is Act.Stored or Act.Repeated)
            {
                _answered.Add(entry.Number);
            }
        }

        return [.. _submitted.Where(number => !_answered.Contains(number))];
    }
}
