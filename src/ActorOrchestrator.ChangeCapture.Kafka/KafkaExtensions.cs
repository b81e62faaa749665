using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Kafka;

namespace ActorOrchestrator.ChangeCapture;

/// <summary>Lets a capture send to Kafka.</summary>
public static class KafkaExtensions
{
    /// <summary>Adds the sink <c>kafka</c>: an idempotent producer that waits for all replicas.</summary>
    /// <exception cref="ArgumentException">The sink has already been added.</exception>
    public static ChangeCaptureOptions AddKafka(this ChangeCaptureOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        Func<SinkContext, IChangeSink> make = KafkaSink.Factory();
        return options.AddSink(SinkSpec.Kafka, (_, context) => make(context));
    }
}
