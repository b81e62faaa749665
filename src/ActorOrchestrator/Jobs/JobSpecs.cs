using ActorOrchestrator.Activations;
using Google.Protobuf;

namespace ActorOrchestrator.Jobs;

/// <summary>Makes the stored form of a job from its value. Pure.</summary>
internal static class JobSpecs
{
    public const int MaxValueBytes = 64 * 1024;
    private const int MaxWeight = 1_000_000;
    private const int MaxNeedsLength = 4_096;

    /// <exception cref="JobException">The value cannot be encoded, or exceeds a limit.</exception>
    public static JobSpec Of(JobKind kind, string id, object value)
    {
        (ByteString bytes, int weight, IEnumerable<string> labels) = kind.Options.Describe(value);
        string[] needs = [.. labels.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
        if (bytes.Length > MaxValueBytes || weight is < 1 or > MaxWeight
            || needs.Sum(one => one.Length) > MaxNeedsLength)
        {
            throw new JobException(
                "AO-JOB-0302",
                $"The job {id} has a value of {bytes.Length} bytes, a weight of {weight}, and {needs.Length} labels. "
                + $"Allowed: {MaxValueBytes} bytes, a weight of 1 to {MaxWeight}, labels of "
                + $"{MaxNeedsLength} characters.");
        }

        return new JobSpec(Weight: weight, Needs: needs.Length > 0 ? needs : null) { Value = bytes };
    }
}
