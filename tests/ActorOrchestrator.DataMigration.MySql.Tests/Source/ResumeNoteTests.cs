using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Source;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary>Goal: a checkpoint of release 0.2.0, which has no proof, is continued. Method: its notes as texts.
/// </summary>
public sealed class ResumeNoteTests
{
    [Theory]
    [InlineData("f7", false, "", 0)]
    [InlineData("g7-1a2b3c4d", true, "1a2b3c4d", 0)]
    [InlineData("g7--0000aaaa-0000bbbb", true, "", 2)]
    public void A_note_of_release_0_2_keeps_all_its_parts(string text, bool byGtid, string open, int prepared)
    {
        var note = ResumeNote.Of(new LogPosition("binlog.000001", 4) { Note = text }, scope: null!);

        Assert.Equal((byGtid, 7L, open, prepared), (note.ByGtid, note.ServerId, note.Open, note.Prepared.Length));
        Assert.Null(note.Proof);
        Assert.Equal(text, note.ToString());
    }
}
