using System.Globalization;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Sources;

namespace ActorOrchestrator.ChangeCapture.Planning;

/// <summary>Keeps the notes of a status within their limit, without ever refusing a new one. Pure.</summary>
internal static class NoteList
{
    private const string LastAt = " Last at ";

    /// <summary>A note that replaces the one of an earlier time.</summary>
    /// <param name="note">What can happen again.</param>
    /// <param name="time">When it has happened.</param>
    /// <param name="detail">What else may differ from the earlier one.</param>
    public static Finding Dated(Finding note, DateTimeOffset time, string detail = "") => note with
    {
        Reason = string.Create(CultureInfo.InvariantCulture, $"{note.Reason}{LastAt}{time:u}{detail}."),
    };

    /// <summary>At the limit, the oldest note of the most frequent code goes, so one kind cannot push out the others.
    /// </summary>
    public static StatusRecord Add(StatusRecord status, Finding note)
    {
        string text = $"{note}";
        if (status.Notes.Contains(text, StringComparer.Ordinal))
        {
            return status;
        }

        ImmutableArray<string> others =
            status.Notes.RemoveAll(old => SubjectOf(old).Equals(SubjectOf(text), StringComparison.Ordinal));

        // The warnings of the source are replaced as a whole, and take no room.
        string[] counted = [.. others.Where(old => !old.StartsWith(SourceReport.Code, StringComparison.Ordinal))];
        if (counted.Length < Limits.Notes)
        {
            return status with { Notes = others.Add(text) };
        }

        string oldest = counted.GroupBy(old => old.Split(' ')[0], StringComparer.Ordinal)
            .MaxBy(same => same.Count())!.First();
        return status with { Notes = others.Remove(oldest, StringComparer.Ordinal).Add(text) };
    }

    private static string SubjectOf(string note) => note.Split(LastAt)[0];
}
