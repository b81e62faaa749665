namespace ActorOrchestrator.DataMigration.Schemas;

/// <summary>Keeps an ALTER TABLE from giving the target's rows other values than it gave those of the source.</summary>
/// <param name="Query">Finds a row at the target for which that may happen.</param>
/// <param name="Refusal">What stops the task if there is one.</param>
internal sealed record ConversionCheck(string Query, RunnerException Refusal);
