using System.Globalization;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Testing;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.Txn;

/// <summary>
/// Goal: what is compared, written and told, as a conversation that a reviewer can read aloud.
/// Method: a transcript drives the loop between a real store and a watch that delivers on command.
/// </summary>
/// <remarks>
/// <c>commit g: n/a+1 n/b=5 n/c- n/d? | h: n/a+1</c> commits two groups: add one, set, delete, require that it is
/// there.
/// </remarks>
public sealed class CommitTranscriptTests
{
    private CommitStand _stand = new();
    private TxnRequest? _shown;
    private int _told;

    [Theory]
    [InlineData("txn/packing.txt")]
    [InlineData("txn/conflict.txt")]
    [InlineData("txn/lost-answer.txt")]
    [InlineData("txn/hold.txt")]
    public void Transcript_holds(string name) => Transcript.Run(name, Handle);

    private string Handle(string[] words)
    {
        switch (words)
        {
            case ["limit", var operations]:
                _stand = new CommitStand(options => options.Advanced.MaxOps = Number(operations));
                return "a new store";
            case ["hold", "absent", "keys"]:
                _stand = new CommitStand(options => options.Advanced.AbsenceGuard = AbsenceGuard.Hold);
                return "a new store";
            case ["put", var key, var value]:
                return Revision(_stand.Put("/app/" + key, value));
            case ["delete", var key]:
                return Revision(_stand.Delete("/app/" + key));
            case ["get", var key]:
                return _stand.ValueOf("/app/" + key);
            case ["commit", ..]:
                _stand.Commit([.. string.Join(' ', words[1..]).Split(" | ").Select(Group)]);
                break;
            case ["watch"]:
                _stand.Watch();
                break;
            case ["wait", var milliseconds]:
                _stand.Wait(TimeSpan.FromMilliseconds(Number(milliseconds)));
                break;
            case ["etcd", "answers"]:
                _stand.Apply();
                break;
            case ["etcd", "applies", "it,", "and", "its", "answer", "is", "lost"]:
                _stand.Lose(isApplied: true);
                break;
            case ["it", "is", "lost", "on", "its", "way"]:
                _stand.Lose(isApplied: false);
                break;
            case ["the", "lease", "ends"]:
                _stand.Store.Revoke(TreeStand.Fence.LeaseId);
                return Revision(_stand.Store.Revision);
            default:
                throw new ArgumentException($"Unknown command '{string.Join(' ', words)}'.", nameof(words));
        }

        return Situation();
    }

    /// <summary>What is new: outcomes, what is waited for, and the transaction that was sent.</summary>
    private string Situation()
    {
        List<string> lines = [.. _stand.Settled.Skip(_told).Select(one => $"{one.Name}: {Of(one.Outcome)}")];
        _told = _stand.Settled.Count;
        if (_stand.Waiting is { } request && !ReferenceEquals(request, _shown))
        {
            lines.Add(TxnText.Of(request));
            _shown = request;
        }
        else if (_stand.Wanted is { } wanted)
        {
            lines.Add(string.Create(CultureInfo.InvariantCulture, $"waits for a base from {wanted.AtLeast} on")
                + string.Concat(wanted.Seen.Select(Of)));
        }

        return lines.Count == 0 ? "(nothing)" : string.Join('\n', lines);
    }

    private static string Of(SeenKey seen) => string.Create(
        CultureInfo.InvariantCulture,
        $"\n  where {seen.Guard.Key.ToString()[5..]} is at {seen.ModRevision}, not at {seen.Guard.ModRevision}");

    private static string Of(GroupOutcome outcome) => outcome switch
    {
        GroupOutcome.Committed done => string.Create(
            CultureInfo.InvariantCulture, $"committed at {done.Revision}, attempt {done.Attempts}"),
        GroupOutcome.Unchanged => "unchanged",
        GroupOutcome.Aborted aborted => $"aborted, {aborted.Reason}",
        GroupOutcome.Rejected rejected => $"rejected, {rejected.Code}",
        GroupOutcome.Abandoned abandoned => $"abandoned, {abandoned.Code}",
        GroupOutcome.Undetermined unknown => $"undetermined, {unknown.Code}",
        _ => throw new InvalidOperationException($"{outcome} is no outcome."),
    };

    private static PatchGroup Group(string text)
    {
        string[] words = text.Split(' ');
        return words.Skip(1).Aggregate(PatchGroup.Named(words[0].TrimEnd(':')), Patched);
    }

    private static PatchGroup Patched(PatchGroup group, string patch)
    {
        int at = patch.AsSpan().IndexOfAny("+=-?");
        string id = patch[2..at];
        return patch[at] switch
        {
            '+' => group.Mutate(App.Numbers, id, old => Patch.Set(old.OrElse(0) + Number(patch[(at + 1)..]))),
            '=' => group.Mutate(App.Numbers, id, _ => Patch.Set((long)Number(patch[(at + 1)..]))),
            '-' => group.Mutate(App.Numbers, id, _ => Patch.Delete),
            _ => group.Require(App.Numbers, id, found => found is Lookup<long>.Found
                ? Requirement.Met
                : Requirement.Abort("APP-0001", $"there is no {id}")),
        };
    }

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    private static string Revision(long revision) =>
        string.Create(CultureInfo.InvariantCulture, $"revision {revision}");
}
