namespace ActorOrchestrator.DataMigration.MySql.Tests.Differential;

internal static class RandomChoice
{
    public static T Pick<T>(this Random random, params IReadOnlyList<T> choices) => choices[random.Next(choices.Count)];

    public static bool Chance(this Random random, int percent) => random.Next(100) < percent;
}
