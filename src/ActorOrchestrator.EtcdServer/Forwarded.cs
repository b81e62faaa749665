using System.Runtime.CompilerServices;
using ActorOrchestrator.EtcdServer;

// Programs that were compiled when these types stood in this assembly still find them.
[assembly: TypeForwardedTo(typeof(AutoCompactionMode))]
[assembly: TypeForwardedTo(typeof(ServerException))]
