using ActorOrchestrator.Cli;
using ActorOrchestrator.Cli.Serving;
using ActorOrchestrator.Cli.Windows;

using ConsoleSetup? console = OperatingSystem.IsWindows() ? new ConsoleSetup(new ConsoleSettings()) : null;
using var interrupts = new Interrupts(beforeAbort: () => console?.Dispose());
CancellationToken stop = OperatingSystem.IsWindows() ? StopEvent.Listen(interrupts.Stop) : interrupts.Stop;
string[] words = ServerProcess.IsNameOfProcess() ? [ServerProcess.Verb, .. args] : args;
return await Ao.RunAsync(words, Shell.OfThisProcess(TimeProvider.System, console), stop);

// Without a declaration, the web SDK generates a public one.
internal static partial class Program;
