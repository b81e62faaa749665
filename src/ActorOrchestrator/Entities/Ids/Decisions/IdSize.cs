namespace ActorOrchestrator.Entities.Ids;

/// <summary>The bytes that some ids take in the store, and in the memory of their host. Pure.</summary>
internal readonly record struct IdSize(long Stored, long Memory)
{
    private const double MiB = 1 << 20;

    // Two bytes, and the spare capacity.
    private const int FilterBytes = 3;

    public static IdSize operator +(IdSize left, IdSize right) =>
        new(left.Stored + right.Stored, left.Memory + right.Memory);

    public static IdSize operator -(IdSize left, IdSize right) =>
        new(left.Stored - right.Stored, left.Memory - right.Memory);

    public static IdSize operator *(IdSize size, double factor) =>
        new((long)(size.Stored * factor), (long)(size.Memory * factor));

    /// <summary>Of ids that are in chunks.</summary>
    public static IdSize InChunks(long ids)
    {
        long stored = ids * (IdHash.Bytes + Fingerprint.Bytes);
        return new IdSize(stored, stored + (ids * FilterBytes));
    }

    public static string Text(long bytes) => bytes < MiB
        ? FormattableString.Invariant($"{bytes / 1024.0:0.#} KiB")
        : FormattableString.Invariant($"{bytes / MiB:0.#} MiB");
}
