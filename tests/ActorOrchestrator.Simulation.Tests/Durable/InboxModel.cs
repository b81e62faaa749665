namespace ActorOrchestrator.Simulation.Tests.Durable;

/// <summary>The rules of one inbox, without etcd, processes or concurrency.</summary>
/// <remarks>The first word of a message says what its handler does; see <see cref="InboxModelRun"/>.</remarks>
internal sealed class InboxModel(int maxDeliveries, TimeSpan retryDelay)
{
    private readonly List<Entry> _entries = [];

    public List<string> Applied { get; } = [];

    public bool IsProviderDown { get; set; }

    public bool IsPaused { get; set; }

    /// <summary>Each entry as its state, text and failed attempts.</summary>
    public IEnumerable<string> Listing => _entries.Select(entry => $"{entry.State} {entry.Text} {entry.Attempts}");

    private Entry? FirstCommand => _entries.Find(entry => entry.State is InboxEntryState.Command);

    private Entry? FirstReminder =>
        _entries.Where(entry => entry.State is InboxEntryState.Reminder).MinBy(entry => entry.DueAt);

    public void Enqueue(string text, DateTimeOffset now) => _entries.Add(new Entry(text, null, default, now));

    public void Schedule(string name, string text, DateTimeOffset dueAt, DateTimeOffset now)
    {
        Cancel(name);
        _entries.Add(new Entry(text, name, dueAt, now));
    }

    public bool Cancel(string name) =>
        _entries.RemoveAll(entry => name.Equals(entry.Name, StringComparison.Ordinal)) > 0;

    public void Discard(string text) => _entries.RemoveAll(entry => text.Equals(entry.Text, StringComparison.Ordinal));

    public int DiscardDeadLetters() => _entries.RemoveAll(entry => entry.State is InboxEntryState.DeadLetter);

    public int RetryDeadLetters(DateTimeOffset now)
    {
        List<Entry> dead = _entries.FindAll(entry => entry.State is InboxEntryState.DeadLetter && !entry.IsSaved);
        _entries.RemoveAll(dead.Contains);
        _entries.AddRange(dead.Select(entry => new Entry(entry.Text, entry.Name, entry.DueAt, now)));
        return dead.Count;
    }

    public void RetryNow()
    {
        FirstCommand?.RetryAt = default;
        FirstReminder?.RetryAt = default;
    }

    public void ChangeOwner() => _entries.ForEach(entry => entry.HasFailedUnderOwner = false);

    /// <summary>Delivers until nothing is ready.</summary>
    public void Run(DateTimeOffset now)
    {
        while (!IsPaused && Next(now) is { } entry)
        {
            Deliver(entry, now);
        }
    }

    private Entry? Next(DateTimeOffset now)
    {
        Entry? command = FirstCommand;
        if (FirstReminder is { } reminder && reminder.DueAt <= now && reminder.MayBeRetried(now)
            && (command is null || reminder.ReadyAt < command.ReadyAt))
        {
            return reminder;
        }

        return command?.MayBeRetried(now) is true ? command : null;
    }

    private void Deliver(Entry entry, DateTimeOffset now)
    {
        string[] words = entry.Text.Split(' ');
        entry.IsSaved = words[0] is "save-first";
        bool isPermanent = words[0] is "reject";
        bool fails = isPermanent || (IsProviderDown && words[0] is "charge" or "save-first");
        if (!fails || entry.IsSaved)
        {
            Applied.Add(entry.Text);
        }

        if (fails)
        {
            entry.Attempts += entry.RetryAt > now ? 0 : 1;
            entry.HasFailedUnderOwner = true;
            entry.RetryAt = now + retryDelay;
            bool isDead = isPermanent || entry.IsSaved || entry.Attempts == maxDeliveries;
            entry.State = isDead ? InboxEntryState.DeadLetter : entry.State;
            return;
        }

        _entries.Remove(entry);
        if (words[0] is "cancel")
        {
            Cancel(words[1]);
        }
    }

    private sealed record Entry(string Text, string? Name, DateTimeOffset DueAt, DateTimeOffset StoredAt)
    {
        public InboxEntryState State { get; set; } = Name is null ? InboxEntryState.Command : InboxEntryState.Reminder;

        public DateTimeOffset ReadyAt => DueAt > StoredAt ? DueAt : StoredAt;

        public int Attempts { get; set; }

        public DateTimeOffset RetryAt { get; set; }

        public bool IsSaved { get; set; }

        public bool HasFailedUnderOwner { get; set; }

        public bool MayBeRetried(DateTimeOffset now) => RetryAt <= now || !HasFailedUnderOwner;
    }
}
