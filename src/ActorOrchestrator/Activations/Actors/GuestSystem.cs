using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;

namespace ActorOrchestrator.Activations.Actors;

/// <summary>What the actors of jobs and reactors share in one actor system. Thread-safe.</summary>
internal sealed class GuestSystem : IExtension
{
    public const string MailboxId = "actororchestrator-job-mailbox";

    // As many as one process waits for. A forwarded message that is never answered leaves its path behind.
    private const int MaxReplyPaths = 100_000;

    private readonly Mailboxes _mailboxes;
    private readonly LinkedList<ActorPath> _replyPaths = [];

    private GuestSystem(ExtendedActorSystem system)
    {
        // A system that Akka.Hosting has made has the setting already, and need not rebuild its configuration.
        if (!system.Settings.Config.HasPath(MailboxId))
        {
            system.Settings.InjectTopLevelFallback(Config);
        }

        _mailboxes = system.Mailboxes;
        Provider = system.Provider;
        Supervisor = system.ActorOf(GuestSupervisorActor.Props(), "ao.actors");
    }

    public static Config Config { get; } = ConfigurationFactory.ParseString(
        $"{MailboxId}.mailbox-type = \"{typeof(GuestMailboxType).AssemblyQualifiedName}\"");

    public IActorRefProvider Provider { get; }

    public IActorRef Supervisor { get; }

    public static GuestSystem Of(ActorSystem system) => system.WithExtension<GuestSystem, Id>();

    /// <summary>Akka looks up the stash capacity by the name of the mailbox, which ours replaces.</summary>
    public Deploy DeployOf(Props own)
    {
        if (own.Deploy.StashCapacity > 0)
        {
            return own.Deploy;
        }

        return own.Deploy.WithStashCapacity(_mailboxes.StashCapacity(own.Dispatcher, own.Mailbox));
    }

    public LinkedListNode<ActorPath> RegisterReply(IInternalActorRef reply, ActorPath path)
    {
        lock (_replyPaths)
        {
            if (_replyPaths.Count >= MaxReplyPaths)
            {
                UnregisterReply(_replyPaths.First!);
            }

            Provider.RegisterTempActor(reply, path);
            return _replyPaths.AddLast(path);
        }
    }

    public void UnregisterReply(LinkedListNode<ActorPath> registration)
    {
        lock (_replyPaths)
        {
            if (registration.List is not null)
            {
                _replyPaths.Remove(registration);
                Provider.UnregisterTempActor(registration.Value);
            }
        }
    }

    private sealed class Id : ExtensionIdProvider<GuestSystem>
    {
        public override GuestSystem CreateExtension(ExtendedActorSystem system) => new(system);
    }
}
