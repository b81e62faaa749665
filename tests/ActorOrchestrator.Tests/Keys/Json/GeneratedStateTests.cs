using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Tests.Keys.Json;

/// <summary>
/// Goal: a state is refused, or comes back equal in all its fields. One that JSON can hold is not refused.
/// Method: random types of <see cref="StateGenerator"/>, which describes their values without the codec's help.
/// </summary>
public sealed class GeneratedStateTests
{
    [Fact]
    public void A_generated_state_is_refused_or_comes_back_equal_in_all_its_fields()
    {
        int refused = 0;
        int kept = 0;
        Seeds.ForEach(600, seed =>
        {
            GeneratedState state = new StateGenerator(new Random(seed)).Next(depth: 1 + (seed % 3));
            object value = state.Create();
            var roundTrip = typeof(GeneratedStateTests).GetMethod(nameof(RoundTrip), StateGenerator.Helpers)!
                .MakeGenericMethod(state.Type).CreateDelegate<Func<object, object>>();
            try
            {
                object again = roundTrip(value);
                Assert.Equal(state.Describe(value), state.Describe(again));
                kept++;
            }
            catch (JobException refusal)
            {
                Assert.False(state.MustBeKept, refusal.Message);
                refused++;
            }
        });

        Assert.True(Seeds.AreChosen || (refused > 100 && kept > 100), $"{refused} refused, {kept} kept");
    }

    private static object RoundTrip<T>(object state)
    {
        ICodec<T> codec = new EntityOptions<T>().Codec;
        return codec.Read(codec.Encode((T)state).Span)!;
    }
}
