using ActorOrchestrator.DataMigration;

namespace MySqlCutover;

/// <summary>Prints each report at once. <see cref="Progress{T}"/> could reorder them in a console program.</summary>
internal sealed class ConsoleProgress : IProgress<MigrationProgress>
{
    public void Report(MigrationProgress value)
    {
        if (value.Table is null)
        {
            Console.WriteLine(value.Message);
        }
    }
}
