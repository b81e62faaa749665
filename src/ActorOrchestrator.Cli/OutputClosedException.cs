namespace ActorOrchestrator.Cli;

/// <summary>The reader of the standard output is gone.</summary>
internal sealed class OutputClosedException(IOException cause) : IOException(cause.Message, cause);
