using ActorOrchestrator.Activations;
using ActorOrchestrator.Keys;
using Akka.Actor;
using Google.Protobuf;

namespace ActorOrchestrator;

/// <summary>How this process runs the jobs of one kind.</summary>
public class JobOptions
{
    private int? _maxDeliveries;
    private TimeSpan? _redeliveryDelay;

    internal JobOptions()
    {
    }

    /// <summary>For a job that is a method: whether it runs once or continuously.</summary>
    /// <value>The default is null: a method that returns has finished, unless it has read <see cref="IJob.Stopping"/>
    /// and was asked to stop.</value>
    public JobLifetime? Lifetime { get; set; }

    /// <summary>The total weight of the jobs of this kind that this process takes.</summary>
    /// <value>The default is no limit. A process that never runs the kind can use <c>AddJobClient</c>.</value>
    public int Capacity { get; set; } = int.MaxValue;

    /// <summary>What this process has, such as <c>gpu</c> or <c>region=eu</c>; see
    /// <see cref="JobOptions{TValue}.Needs"/>.</summary>
    public ISet<string> Labels { get; } = new SortedSet<string>(StringComparer.Ordinal);

    /// <summary>How long an instance may take to end after it was asked to. Then <see cref="IJob.Lost"/> fires. If it
    /// still does not end, it keeps the job, and the process is not alive until it does.</summary>
    /// <remarks>The time for which its saves wait behind those of other jobs does not count.</remarks>
    /// <value>The default is 10 seconds; 1 millisecond to 10 minutes. Keep it below
    /// <see cref="OrchestratorOptions.DrainTimeout"/>.</value>
    public TimeSpan StopTimeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>Whether a changed value restarts the job. If not, <see cref="IJob{TValue}.Value"/> changes, and an
    /// actor gets <see cref="JobChanged"/>.</summary>
    /// <value>The default is true.</value>
    public bool RestartOnChange { get; set; } = true;

    /// <summary>The pause after a first failure. It doubles with each one that follows within 30 seconds of a start, up
    /// to a minute or this value, whichever is longer.</summary>
    /// <value>The default is 1 second; 1 millisecond to 1 hour.</value>
    public TimeSpan RestartDelay { get; set; } = TimeSpan.FromSeconds(1);

    /// <summary>Decides what follows when the actor throws in a handler, or a child escalates a failure.</summary>
    /// <remarks>
    /// <see cref="Directive.Resume"/> keeps the actor and its state. <see cref="Directive.Restart"/> starts a new one
    /// from the checkpoint: at once if the message came from outside, and otherwise with backoff.
    /// <see cref="Directive.Escalate"/> always restarts with backoff. <see cref="Directive.Stop"/> ends the job as
    /// <see cref="JobState.Failed"/>. A constructor that throws is always retried with backoff.
    /// </remarks>
    /// <value>The default is <see cref="Directive.Restart"/> for every exception.</value>
    public Func<Exception, Directive> Decider { get; set; } = static _ => Directive.Restart;

    /// <summary>The message that asks the actor to stop itself, such as <see cref="PoisonPill.Instance"/>.</summary>
    /// <value>The default is a <see cref="StopJob"/>.</value>
    public object StopMessage { get; set; } = new StopJob();

    /// <summary>Whether running jobs are moved to even out the load. New jobs go to the least loaded process either
    /// way.</summary>
    /// <value>The default is true.</value>
    public bool Balance { get; set; } = true;

    /// <summary>How often a job may fail, on all processes together, before it is <see cref="JobState.Failed"/>.
    /// Exceptions in the handlers of messages from outside do not count.</summary>
    /// <value>The default is null: no limit. At least 1.</value>
    public int? MaxAttempts { get; set; }

    /// <summary>How long a finished job is kept before it is deleted. Failed jobs are always kept.</summary>
    /// <value>The default is null: it is kept until it is deleted by hand. 1 second to 10 years.</value>
    public TimeSpan? KeepFinished { get; set; }

    /// <summary>How often the delivery of a durable command or a reminder may fail before it becomes a dead letter.
    /// A <see cref="PermanentFailureException"/> ends the retries at once.</summary>
    /// <value>The default is <see cref="int.MaxValue"/>: no limit, so no command is overtaken. At least 1.</value>
    public int MaxDeliveries { get => _maxDeliveries ?? int.MaxValue; set => _maxDeliveries = value; }

    /// <summary>The first delay of the exponential backoff after a failed delivery. The backoff grows to 10 minutes. If
    /// this or <see cref="MaxDeliveries"/> is set, it grows to a minute or this value, whichever is longer.</summary>
    /// <value>The default is 1 second; 1 millisecond to 1 day.</value>
    public TimeSpan RedeliveryDelay
    {
        get => _redeliveryDelay ?? TimeSpan.FromSeconds(1);
        set => _redeliveryDelay = value;
    }

    /// <summary>How long a delivery may take from the start of its handler to its acknowledgement. Then it has failed:
    /// <see cref="IDelivery.CancellationToken"/> fires, and the instance can no longer save.</summary>
    /// <value>The default is null: no limit. 1 millisecond to 7 days.</value>
    public TimeSpan? DeliveryTimeout { get; set; }

    /// <summary>How long a delivery may stay unacknowledged after its handler has returned. Then it has failed.
    /// </summary>
    /// <value>The default is 1 minute; 1 millisecond to 7 days.</value>
    public TimeSpan AcknowledgeTimeout { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>For how long after a command was stored its id is at least remembered, and a repetition is ignored. The
    /// value of the sending process counts. An id from a handler, a schedule or a feed also outlasts their retries.
    /// </summary>
    /// <value>The default is 10 minutes; 1 second to 30 days.</value>
    public TimeSpan DuplicateWindow
    {
        get => ExplicitDuplicateWindow ?? TimeSpan.FromMinutes(10);
        set => ExplicitDuplicateWindow = value;
    }

    /// <summary>How many commands, reminders and dead letters one job may have. One above 1 KiB counts as 4, 16 or 64.
    /// The saves of jobs may fill twice as much. The value of the sending process counts.</summary>
    /// <value>The default is 10,000. At least 1.</value>
    public int InboxLimit { get; set; } = 10_000;

    internal TimeSpan? ExplicitDuplicateWindow { get; private set; }

    /// <summary>Only for entities.</summary>
    internal bool IdCoversBody { get; set; }

    /// <summary>Explicit settings were chosen for a backoff of up to a minute, and keep their duration.</summary>
    internal TimeSpan MaxRedeliveryDelay
    {
        get
        {
            bool isDefault = _maxDeliveries is null && _redeliveryDelay is null;
            var limit = TimeSpan.FromMinutes(isDefault ? 10 : 1);
            return RedeliveryDelay > limit ? RedeliveryDelay : limit;
        }
    }

    /// <summary>The jobs of <see cref="JobOptions{TValue}.Declare"/>, by id.</summary>
    internal Dictionary<string, object> Declared { get; } = new(StringComparer.Ordinal);

    /// <summary>Encodes a value, and asks for its weight and the labels that it needs.</summary>
    internal virtual (ByteString Bytes, int Weight, IEnumerable<string> Needs) Describe(object value) =>
        (ByteString.Empty, 1, []);

    /// <inheritdoc cref="StoredValues.Reconcile"/>
    internal virtual ByteString Reconcile(ByteString stored, ByteString written) => written;

    /// <inheritdoc cref="StoredValues.OnlyAddsDefaults"/>
    internal virtual bool OnlyAddsDefaults(ByteString stored, ByteString written) => false;
}

/// <summary>How the jobs of one kind are stored, placed and run.</summary>
/// <typeparam name="TValue">What is put for each.</typeparam>
public sealed class JobOptions<TValue> : JobOptions
{
    internal JobOptions()
    {
    }

    /// <summary>Encodes a value in up to 64 KiB.</summary>
    /// <value>The default is null: JSON.</value>
    public ICodec<TValue>? Codec { get; set; }

    /// <summary>How much a job counts, from 1 to 1,000,000. Asked when the job is put.</summary>
    /// <value>The default is 1 for each.</value>
    public Func<TValue, int> Weight { get; set; } = static _ => 1;

    /// <summary>The <see cref="JobOptions.Labels"/> that a process must have to run a job. Asked when the job is put.
    /// </summary>
    /// <value>The default is none.</value>
    public Func<TValue, IEnumerable<string>> Needs { get; set; } = static _ => [];

    /// <summary>Declares a job that this process puts once, as soon as it reaches etcd. Unlike a call of
    /// <c>PutAsync</c> at startup, this lets the service start while etcd is down.</summary>
    /// <remarks>Removing the declaration does not delete the job.</remarks>
    /// <param name="id">1 to 256 characters.</param>
    /// <param name="value">Up to 64 KiB when it is encoded.</param>
    /// <exception cref="ArgumentException">The id is already declared.</exception>
    public JobOptions<TValue> Declare(string id, TValue value)
    {
        ArgumentNullException.ThrowIfNull(value);
        Declared.Add(id, value);
        return this;
    }

    internal override (ByteString Bytes, int Weight, IEnumerable<string> Needs) Describe(object value) =>
        (Codec!.Encode((TValue)value), Weight((TValue)value), Needs((TValue)value));

    internal override ByteString Reconcile(ByteString stored, ByteString written) =>
        StoredValues.Reconcile(Codec!, stored, written);

    internal override bool OnlyAddsDefaults(ByteString stored, ByteString written) =>
        StoredValues.OnlyAddsDefaults(Codec!, stored, written);
}
