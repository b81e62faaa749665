namespace ActorOrchestrator.Tests.Jobs.Faults.Upgrade;

/// <summary>The folder in which all processes record what they have sent and received. Thread-safe.</summary>
internal sealed class UpgradeLedger(string folder)
{
    private readonly Lock _gate = new();
    private readonly WitnessReader _reader = new(folder);

    public string Folder => folder;

    /// <summary>Whether the processes are asked to begin no further traffic.</summary>
    public bool IsClosing => File.Exists(ClosingFile);

    private string ClosingFile => Path.Combine(folder, "closing");

    public static string ProcessName(string release, int number) => $"{release}-{number}";

    public static string ReleaseOf(string process) => process.Split('-')[0];

    public void Close() => File.WriteAllText(ClosingFile, "");

    /// <summary>The entries of all processes, oldest first.</summary>
    public Entry[] Read()
    {
        lock (_gate)
        {
            return [.. _reader.Read().OrderBy(entry => entry.At)];
        }
    }
}
