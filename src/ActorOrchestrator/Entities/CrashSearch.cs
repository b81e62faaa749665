using ActorOrchestrator.Activations;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>Finds out whether a command of the partition has crashed its previous processes, and which.</summary>
/// <remarks>The partition is cleared as soon as it has run the commands that it has inherited. While it is tested
/// alone, it runs one handler at a time, and first names the command in its checkpoint. A command that is named there
/// at two crashes in a row is quarantined.</remarks>
internal sealed class CrashSearch
{
    // Nothing announces the end of a test.
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    // A handler that has run for this long only waits for something, and must not keep the others waiting.
    private static readonly TimeSpan ClearedAfter = TimeSpan.FromSeconds(3);

    private readonly PartitionContext _context;
    private readonly List<Entity> _waiting = [];
    private readonly ByteString? _markAtCrash;
    private readonly int _crashes;
    private ICrashSuspect? _suspect;
    private HashSet<EntityCommand>? _inherited;
    private EntityCommand? _marked;
    private bool _isMarking;

    public CrashSearch(PartitionContext context)
    {
        _context = context;
        _suspect = context.Job.Suspect;
        _crashes = _suspect?.Crashes ?? 0;
        _markAtCrash = _suspect is { HasFailedTest: true } ? context.Job.Checkpoint : null;
    }

    public TimeSpan? NextPoll => _waiting.Count > 0 || IsSearching ? PollInterval : null;

    public bool IsSearching => _suspect is not null;

    private bool IsTestedAlone => _suspect is { IsTestedAlone: true };

    /// <param name="commands">The first time, all that the previous owner has left.</param>
    public void OnRead(IEnumerable<EntityCommand> commands) => _inherited ??= _suspect is null ? [] : [.. commands];

    public bool IsCause(StoredMessage command) => WasMarked(command, times: 2);

    /// <returns>False if the entity's next handler must wait until <see cref="Advance"/> resumes it.</returns>
    public bool TryBegin(Entity entity)
    {
        bool mayBegin = !IsTestedAlone || entity.Commands.First!.Value == _marked;
        if (!mayBegin && !_waiting.Contains(entity))
        {
            _waiting.Add(entity);
        }

        return mayBegin;
    }

    public void Advance(EntityTable table)
    {
        if (_suspect is not null && _inherited is not null && !table.All.Any(HasInheritedWork))
        {
            _suspect.Clear();
            _suspect = null;
            _inherited = [];
        }

        while (_waiting is [var next, ..] && !_isMarking && (!IsTestedAlone || IsQuiet(table)))
        {
            _waiting.RemoveAt(0);
            if (!IsTestedAlone)
            {
                table.Resume(next);
            }
            else if (next.Commands.First is { } first)
            {
                _isMarking = true;
                _context.Then(MarkAsync(first.Value), marked =>
                {
                    _isMarking = false;
                    _marked = marked;
                    table.Resume(next);
                });
            }
        }
    }

    private static ByteString MarkOf(StoredMessage command, int crashes, int times) => ByteString.CopyFromUtf8(
        FormattableString.Invariant($"{command.Key} {command.Header?.Attempts} {crashes} {times}"));

    private bool WasMarked(StoredMessage command, int times) =>
        _markAtCrash is not null && _markAtCrash == MarkOf(command, _crashes - 1, times);

    private async Task<EntityCommand> MarkAsync(EntityCommand command)
    {
        int times = WasMarked(command.Entry, times: 1) ? 2 : 1;
        await _context.Job.SaveAsync(MarkOf(command.Entry, _crashes, times)).ConfigureAwait(false);
        return command;
    }

    private bool HasInheritedWork(Entity entity) => entity.Phase is not EntityPhase.Passive
        && entity.Commands.First is { } first && _inherited!.Contains(first.Value) && !IsCleared(entity);

    private bool IsQuiet(EntityTable table) =>
        table.Uncommitted.Count == 0 && table.All.All(entity => entity.Turn is null || IsCleared(entity));

    private bool IsCleared(Entity entity) => _context.Now - entity.Turn?.BeganAt >= ClearedAfter;
}
