namespace ActorOrchestrator.Raft;

/// <content>What there is to do. Two sets of lists take turns: one is with the caller, one is filled.</content>
public sealed partial class RaftNode
{
    private readonly Ready _ready = new();
    private Batch<Message> _messages = new();
    private Batch<Message> _messagesGiven = new();
    private Batch<ReadState> _reads = new();
    private Batch<ReadState> _readsGiven = new();
    private SoftState _shown;
    private HardState _saved;
    private bool _isGiven;

    /// <summary>Up to where the log is known to be on the disk.</summary>
    internal long Flushed { get; private set; }

    /// <summary>Whether there is anything to do; never while something is.</summary>
    public bool HasReady => !_isGiven
        && (_messages.Count > 0
            || _reads.Count > 0
            || !Log.Unstable.IsEmpty
            || Log.HasCommitted
            || Log.Snapshot is not null
            || _saved != new HardState(Term, Vote, Commit)
            || _shown != new SoftState(Leader, Role)
            || _role.OwesMessages);

    /// <summary>What there is to do. At most one is under way at any time.</summary>
    /// <returns>What to save, send and apply, perhaps nothing.</returns>
    /// <exception cref="InvalidOperationException">The last one was not advanced.</exception>
    public Ready Ready()
    {
        if (_isGiven)
        {
            throw new InvalidOperationException("Advance(Ready) must be called before the next Ready().");
        }

        _isGiven = true;
        _role.SendOwed();
        (_messages, _messagesGiven) = (_messagesGiven, _messages);
        (_reads, _readsGiven) = (_readsGiven, _reads);
        var soft = new SoftState(Leader, Role);
        var hard = new HardState(Term, Vote, Commit);
        bool isPromise = hard.Term != _saved.Term || hard.Vote != _saved.Vote;

        _ready.SoftState = soft == _shown ? null : soft;
        _ready.HardState = hard == _saved ? null : hard;
        _ready.Snapshot = Log.Snapshot;
        _ready.Entries = Log.Unstable;
        _ready.CommittedEntries = Log.NextCommitted(Config.MaxCommittedBytesPerReady);
        _ready.Messages = _messagesGiven.Items;
        _ready.ReadStates = _readsGiven.Items;
        _ready.MustSync = isPromise || !_ready.Entries.IsEmpty || _ready.Snapshot is not null;
        // Who leads in a term that is on its disk has promised nothing since: it took entries and votes from nobody.
        _ready.SendsFirst = Role == RaftRole.Leader && !isPromise;
        (_shown, _saved) = (soft, hard);
        return _ready;
    }

    /// <summary>Everything in a Ready is done.</summary>
    /// <param name="ready">What <see cref="Ready"/> gave.</param>
    /// <exception cref="InvalidOperationException">It was advanced already.</exception>
    public void Advance(Ready ready) => Advance(ready, isFlushed: true);

    /// <summary>Everything in a Ready is done, except perhaps the flush of its entries, so that the node need not
    /// wait for its disk.</summary>
    /// <param name="ready">What <see cref="Ready"/> gave.</param>
    /// <param name="isFlushed">Whether all entries so far are on the disk. If not, the caller holds back each
    /// <see cref="MessageKind.AppendAnswer"/> until they are, and then calls <see cref="ReportFlushed"/>. A snapshot,
    /// a new term and a vote must be flushed all the same.</param>
    /// <exception cref="InvalidOperationException">It was advanced already.</exception>
    public void Advance(Ready ready, bool isFlushed)
    {
        if (!_isGiven || !ReferenceEquals(ready, _ready))
        {
            throw new InvalidOperationException(
                "Advance must be called once, with the result of this node's last Ready().");
        }

        _isGiven = false;
        Log.OnDone(ready);
        Flushed = isFlushed ? Log.StableIndex
            : ready.Entries.IsEmpty ? Flushed
            : Math.Min(Flushed, ready.Entries.Span[0].Index - 1);
        _messagesGiven.Clear();
        _readsGiven.Clear();
        _role.OnAdvanced();
    }

    /// <summary>Entries that were advanced without a flush are on the disk: a leader counts its own copy from now on.
    /// </summary>
    /// <param name="term">The term of the last flushed entry.</param>
    /// <param name="index">
    /// The index of the last flushed entry. It is ignored if that entry has since been replaced.
    /// </param>
    public void ReportFlushed(long term, long index)
    {
        if (index > Flushed && index <= Log.StableIndex && Log.TermAt(index) == term)
        {
            Flushed = index;
            _role.OnAdvanced();
        }
    }

    internal void Answer(ReadState read) => _reads.Add(read);

    internal void Send(in Message message)
    {
        // An acknowledgement stands for all lower ones.
        if (message is { Kind: MessageKind.AppendAnswer, Reject: false } && _messages.Count > 0
            && _messages.Newest is { Kind: MessageKind.AppendAnswer, Reject: false } last
            && last.To == message.To && last.Term == message.Term)
        {
            _messages.Newest = last.Index > message.Index ? last : message;
            return;
        }

        _messages.Add(message);
    }
}
