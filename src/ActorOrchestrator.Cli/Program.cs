using ActorOrchestrator.Cli;
using ActorOrchestrator.Cli.Serving;

using var interrupts = new Interrupts();
string[] words = ServerProcess.IsNameOfProcess() ? [ServerProcess.Verb, .. args] : args;
return await Ao.RunAsync(words, Shell.OfThisProcess(TimeProvider.System), interrupts.Stop);
