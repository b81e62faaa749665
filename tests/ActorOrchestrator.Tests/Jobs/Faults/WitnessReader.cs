using System.Text;

namespace ActorOrchestrator.Tests.Jobs.Faults;

/// <summary>Follows the files of all processes.</summary>
internal sealed class WitnessReader(string folder)
{
    private readonly Dictionary<string, long> _offsets = new(StringComparer.Ordinal);
    private readonly List<Entry> _entries = [];

    /// <summary>All that was written so far, in no order.</summary>
    public IReadOnlyList<Entry> Read()
    {
        foreach (FileInfo file in new DirectoryInfo(folder).EnumerateFiles())
        {
            long offset = _offsets.GetValueOrDefault(file.Name);
            if (file.Length > offset)
            {
                using FileStream stream = file.Open(FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
                byte[] added = new byte[file.Length - offset];
                stream.Position = offset;
                stream.ReadExactly(added);

                // The last line may still be being written.
                int complete = added.AsSpan().LastIndexOf((byte)'\n') + 1;
                _offsets[file.Name] = offset + complete;
                _entries.AddRange(Encoding.ASCII.GetString(added, 0, complete)
                    .Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(Entry.Parse));
            }
        }

        return _entries;
    }
}
