namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary>Calls a test before each write to a file.</summary>
internal sealed class WatchedDisk(Stream file, Action beforeWrite) : MemoryStream
{
    public override void Write(ReadOnlySpan<byte> buffer)
    {
        beforeWrite();
        file.Write(buffer);
    }
}
