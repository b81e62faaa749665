namespace ActorOrchestrator.Tests.Jobs.Faults.Upgrade;

/// <summary>What an <see cref="UpgradeNode"/> needs from the ledger. It asks many times a second, so each entry is
/// processed only once. Thread-safe.</summary>
internal sealed class LedgerSummary(string folder)
{
    private readonly Lock _gate = new();
    private readonly WitnessReader _reader = new(folder);
    private readonly HashSet<string> _jobsThatSaved = new(StringComparer.Ordinal);
    private readonly List<(Traffic Traffic, string Release, Entry Entry)> _commands = [];
    private int _processed;
    private int _backlog;

    /// <summary>Counts the commands and reminders that the senders have caused, and that no job has applied yet.
    /// </summary>
    public int CountBacklog()
    {
        lock (_gate)
        {
            Refresh();
            return _backlog;
        }
    }

    public int CountJobsThatSaved()
    {
        lock (_gate)
        {
            Refresh();
            return _jobsThatSaved.Count;
        }
    }

    /// <summary>The commands or calls that the other release has sent after a time, oldest first.</summary>
    public Entry[] SentByOtherRelease(Traffic traffic, string ownRelease, TimeSpan since)
    {
        lock (_gate)
        {
            Refresh();
            return
            [
                .. from command in _commands
                   where command.Traffic == traffic && command.Entry.At > since
                   where !ownRelease.Equals(command.Release, StringComparison.Ordinal)
                   orderby command.Entry.At
                   select command.Entry,
            ];
        }
    }

    private void Refresh()
    {
        IReadOnlyList<Entry> entries = _reader.Read();
        for (; _processed < entries.Count; _processed++)
        {
            Entry entry = entries[_processed];
            if (entry.Act is Act.Saved)
            {
                _jobsThatSaved.Add(entry.Job);
            }
            else if (entry.Act is Act.Confirmed or Act.Received)
            {
                AddItem(entry);
            }
        }
    }

    private void AddItem(Entry entry)
    {
        Traffic traffic = Item.TrafficOf(entry.Sender);
        if (traffic is Traffic.Command or Traffic.CommandOfSave or Traffic.Reminder
            or Traffic.EntityCall or Traffic.EntityCommand)
        {
            _backlog += entry.Act is Act.Confirmed ? 1 : -1;
        }

        if (traffic is Traffic.Command or Traffic.EntityCall && entry.Act is Act.Confirmed)
        {
            _commands.Add((traffic, UpgradeLedger.ReleaseOf(entry.Process), entry));
        }
    }
}
