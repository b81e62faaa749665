using System.Buffers;

namespace ActorOrchestrator.EtcdServer.Bolt;

/// <summary>Numbers the pages of a bbolt file from front to back, and holds those that were not taken yet.</summary>
/// <param name="isLayout">Whether pages are only counted, and have no bytes.</param>
internal sealed class BoltPages(bool isLayout)
{
    /// <summary>The size of a page. bbolt reads it from the file, so it is right on every machine.</summary>
    public const int PageBytes = 4096;

    private readonly ArrayBufferWriter<byte> _waiting = new();

    /// <summary>Whether pages are only counted.</summary>
    public bool IsLayout => isLayout;

    /// <summary>How many there are.</summary>
    public long Count { get; private set; }

    /// <summary>How many bytes <see cref="Take"/> would return.</summary>
    public int WaitingBytes => _waiting.WrittenCount;

    /// <summary>Appends a page, with as much overflow as it needs.</summary>
    /// <param name="kind">What it holds.</param>
    /// <param name="count">How many elements it has.</param>
    /// <param name="bytes">How much of it is used, with the header.</param>
    /// <param name="id">Its number.</param>
    /// <returns>Its header and zeros, to be filled before the next call; nothing for a layout.</returns>
    public Span<byte> Add(BoltPageKind kind, int count, int bytes, out long id)
    {
        int pages = ((bytes - 1) / PageBytes) + 1;
        id = Count;
        Count += pages;
        if (isLayout)
        {
            return [];
        }

        Span<byte> page = _waiting.GetSpan(pages * PageBytes)[..(pages * PageBytes)];
        _waiting.Advance(page.Length);
        page.Clear();
        new BoltPage(id, kind, count, (uint)(pages - 1)).Write(page);
        return page;
    }

    /// <summary>The pages since the last call. They are valid until the next one is added.</summary>
    public ReadOnlyMemory<byte> Take()
    {
        ReadOnlyMemory<byte> pages = _waiting.WrittenMemory;
        _waiting.ResetWrittenCount();
        return pages;
    }
}
