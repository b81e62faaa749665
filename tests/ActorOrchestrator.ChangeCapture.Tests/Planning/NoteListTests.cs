using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;

namespace ActorOrchestrator.ChangeCapture.Tests.Planning;

/// <summary>Goal: one kind of note cannot push out the others. Method: more notes than fit.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class NoteListTests
{
    [Fact]
    public void A_new_note_replaces_the_oldest_of_the_most_frequent_kind()
    {
        var board = new StatusBoard(new StatusRecord(), default);
        board.Note(new("AO-CAP-8124", "rare"));

        foreach (int number in Enumerable.Range(1, 11))
        {
            board.Note(new("AO-CAP-8209", $"{number}"));
        }

        Assert.Equal(
            "rare|3|4|5|6|7|8|9|10|11",
            string.Join('|', FeedView.Of("f", board.Status, default).Notes.Select(note => note.Split("  ")[1])));
    }
}
