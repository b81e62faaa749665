namespace ActorOrchestrator;

/// <summary>Asks the actor of a job to finish, save, and stop itself. The next owner starts
/// after that. An actor that does not handle it is stopped.</summary>
/// <remarks>No message from <see cref="IJobs{TValue}"/> or a singleton's proxy comes after it.</remarks>
/// <example><code>
/// ReceiveAsync&lt;StopJob&gt;(async _ => { await job.SaveAsync(at); Context.Stop(Self); });
/// </code></example>
public sealed record StopJob : IInnerMessage;

/// <summary>Tells the actor of a job that <see cref="IJob{TValue}.Value"/> has changed; see
/// <see cref="JobOptions.RestartOnChange"/>.</summary>
public sealed record JobChanged : ILocalMessage;
