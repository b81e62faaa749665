using Akka.Actor;

namespace ActorOrchestrator.Tests.Jobs.Faults.Upgrade;

/// <summary>A job that records all that it receives, and does nothing to recognize a duplicate. Its checkpoint counts
/// its saves.</summary>
internal sealed class UpgradeActor : ReceiveActor, IWithUnboundedStash
{
    private readonly IJob<int, long> _job;
    private readonly Witness _witness;
    private readonly UpgradeLedger _ledger;
    private long _saves;

    public UpgradeActor(IJob<int, long> job, Witness witness, UpgradeLedger ledger)
    {
        _job = job;
        _witness = witness;
        _ledger = ledger;
        _saves = job.Checkpoint;
        Receive<Item>(OnMessage);
        Receive<Request>(request =>
        {
            Record(Act.Received, _job.Id, request.Item);
            Sender.Tell(request.Item);
        });
        Receive<Delivery<Item>>(delivery => RunTask(() => ApplyAsync(delivery)));
    }

    public IStash Stash { get; set; } = null!;

    private void OnMessage(Item item)
    {
        if (Item.TrafficOf(item.Stream) is Traffic.StashedMessage && !_ledger.IsClosing)
        {
            Stash.Stash();
            return;
        }

        Record(Act.Received, _job.Id, item);
    }

    private async Task ApplyAsync(Delivery<Item> delivery)
    {
        _saves++;
        Traffic traffic = Item.TrafficOf(delivery.Message.Stream);
        JobChanges changes = new JobChanges().Acknowledge(delivery);
        List<(string Job, Item Item)> sent = [];
        if (traffic is Traffic.Command)
        {
            string receiver = UpgradeNode.Jobs[(int)(delivery.Message.Number % UpgradeNode.Jobs.Length)];
            var command = Item.Of(Traffic.CommandOfSave, _job.Id, _saves);
            changes = changes.Enqueue(UpgradeNode.Kind, receiver, command);
            sent.Add((receiver, command));
        }

        // Each reminder sets the next one, so one is pending at every handover, and one arrives after closing.
        if (_ledger.IsClosing)
        {
            Stash.UnstashAll();
        }
        else if (_saves == 1 || traffic is Traffic.ReminderOfSave)
        {
            var reminder = Item.Of(Traffic.ReminderOfSave, _job.Id, _saves);
            changes = changes.Schedule("next", reminder, _job.Time.GetUtcNow() + UpgradeNode.Interval);
            sent.Add((_job.Id, reminder));
        }

        // No process is killed, so every committed save is also recorded.
        await _job.SaveAsync(_saves, changes);
        _witness.Write(Act.Saved, _job.Id, _saves);
        foreach ((string receiver, Item item) in sent)
        {
            Record(Act.Confirmed, receiver, item);
        }

        Record(Act.Received, _job.Id, delivery.Message);
    }

    private void Record(Act act, string job, Item item) => _witness.Write(act, job, item.Number, item.Stream);
}
