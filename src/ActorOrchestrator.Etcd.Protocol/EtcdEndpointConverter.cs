using System.ComponentModel;
using System.Globalization;

namespace ActorOrchestrator.Etcd.Protocol;

/// <summary>Lets the configuration binder read endpoints. It skips list items that it cannot convert.</summary>
internal sealed class EtcdEndpointConverter : TypeConverter
{
    public override bool CanConvertFrom(ITypeDescriptorContext? context, Type sourceType) =>
        sourceType == typeof(string);

    public override object? ConvertFrom(ITypeDescriptorContext? context, CultureInfo? culture, object value) =>
        value is string text ? EtcdEndpoint.Parse(text) : base.ConvertFrom(context, culture, value);
}
