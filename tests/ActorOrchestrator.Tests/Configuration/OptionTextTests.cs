using ActorOrchestrator.Configuration;

namespace ActorOrchestrator.Tests.Configuration;

/// <summary>
/// Goal: what people write is understood, and what is not understood is answered by what to type.
/// Method: one text, one value or one complaint; what is written can be read again.
/// </summary>
public sealed class OptionTextTests
{
    [Theory]
    [InlineData("10s", 10_000)]
    [InlineData("10 s", 10_000)]
    [InlineData("1.5 m", 90_000)]
    [InlineData("250ms", 250)]
    [InlineData("2 hours", 7_200_000)]
    [InlineData("1d", 86_400_000)]
    [InlineData("0s", 0)]
    [InlineData("infinite", -1)]
    public void A_duration_is_a_number_with_a_unit(string text, double milliseconds) =>
        Assert.Equal(TimeSpan.FromMilliseconds(milliseconds), Read<TimeSpan>(OptionKind.Duration, text));

    [Theory]
    [InlineData("1280KiB", 1_310_720)]
    [InlineData("1.25 MiB", 1_310_720)]
    [InlineData("2kB", 2_000)]
    [InlineData("5 B", 5)]
    public void A_size_is_a_number_with_a_unit(string text, int bytes) =>
        Assert.Equal(bytes, Read<int>(OptionKind.Size, text));

    [Theory]
    [InlineData(nameof(OptionKind.Duration), typeof(TimeSpan), "50", "has no unit. Use 50ms or 50s.")]
    [InlineData(
        nameof(OptionKind.Duration), typeof(TimeSpan), "5 parsecs",
        "has the unknown unit \"parsecs\". Use ms, s, m or h.")]
    [InlineData(
        nameof(OptionKind.Duration), typeof(TimeSpan), "soon",
        "is not a duration. Use a number and ms, s, m or h, such as 10s.")]
    [InlineData(
        nameof(OptionKind.Duration), typeof(TimeSpan), "-1s",
        "is not a duration. Use a number and ms, s, m or h, such as 10s.")]
    [InlineData(nameof(OptionKind.Duration), typeof(TimeSpan), "99999999999h", "is too long.")]
    [InlineData(nameof(OptionKind.Size), typeof(int), "64", "has no unit. Use 64B or 64KiB.")]
    [InlineData(
        nameof(OptionKind.Size), typeof(int), "64mib",
        "has the unknown unit \"mib\". Use B, KiB or MiB.")]
    [InlineData(nameof(OptionKind.Size), typeof(int), "4GiB", "is too large.")]
    [InlineData(nameof(OptionKind.Number), typeof(int), "1.5", "is not a whole number.")]
    [InlineData(nameof(OptionKind.Number), typeof(int), "3000000000", "is not a whole number.")]
    [InlineData(nameof(OptionKind.Number), typeof(double), "much", "is not a number.")]
    [InlineData(nameof(OptionKind.Switch), typeof(bool), "yes", "is neither on nor off.")]
    [InlineData(nameof(OptionKind.Choice), typeof(ReactorFault), "panic", "is not one of: backoff, resign, stop-tree.")]
    [InlineData(nameof(OptionKind.Prefix), typeof(KeyPrefix), "orders", "is not a prefix. Use \"/orders/\".")]
    public void What_is_wrong_is_told_with_what_to_type(string kind, Type type, string text, string fault) =>
        Assert.Equal(fault, OptionText.Read(Enum.Parse<OptionKind>(kind), type, text, out _));

    [Fact]
    public void What_is_written_can_be_read()
    {
        TimeSpan[] durations =
            [TimeSpan.Zero, TimeSpan.FromMilliseconds(1.5), TimeSpan.FromMinutes(90), Timeout.InfiniteTimeSpan];

        Assert.All(durations, value =>
            Assert.Equal(value, Read<TimeSpan>(OptionKind.Duration, OptionText.Write(value))));
        Assert.All([1, 4096, 1_310_720, 1_000], value =>
            Assert.Equal(value, Read<int>(OptionKind.Size, OptionText.WriteSize(value))));
        Assert.All(Enum.GetValues<Isolation>(), value =>
            Assert.Equal(value, Read<Isolation>(OptionKind.Choice, OptionText.Write(value))));
        Assert.Equal(0.05, Read<double>(OptionKind.Number, OptionText.Write(0.05)));
        Assert.True(Read<bool>(OptionKind.Switch, OptionText.Write(true)));
        Assert.False(Read<bool>(OptionKind.Switch, "False"));
    }

    private static T Read<T>(OptionKind kind, string text)
    {
        Assert.Null(OptionText.Read(kind, typeof(T), text, out object value));
        return (T)value;
    }
}
