using System.Collections;
using System.ComponentModel;
using System.Reflection;
using ActorOrchestrator.Configuration;
using Microsoft.Extensions.Configuration;

namespace ActorOrchestrator.Tests.Context.Options;

/// <summary>
/// Goal: an option under <c>Advanced</c> and its hidden twin are one value, and configuration stays flat.
/// Method: reflection over both option classes; configuration from a command line.
/// </summary>
public sealed class AdvancedOptionsTests
{
    private static readonly IConfiguration Host = new ConfigurationBuilder()
        .AddCommandLine(["ActorOrchestrator:a:CampaignBurst=7", "ActorOrchestrator:a:RestartBurst=8"]).Build();

    [Theory]
    [InlineData(typeof(OrchestratorOptions), "Advanced MemberId SessionTtl DrainTimeout CompactionInterval")]
    [InlineData(typeof(ReactorOptions), "Advanced TickInterval Isolation")]
    public void Every_hidden_option_is_one_value_with_its_twin(Type type, string front)
    {
        PropertyInfo advanced = type.GetProperty("Advanced")!;
        PropertyInfo[] hidden = [.. type.GetProperties().Where(one => one.IsDefined(typeof(EditorBrowsableAttribute)))];

        Assert.Equal(front.Split(' '), type.GetProperties().Except(hidden).Select(one => one.Name));
        Assert.Equal(hidden.Select(one => one.Name), advanced.PropertyType.GetProperties().Select(one => one.Name));
        Assert.All(hidden, old =>
        {
            object options = Activator.CreateInstance(type)!;
            PropertyInfo twin = advanced.PropertyType.GetProperty(old.Name)!;
            object value = Other(old.PropertyType, old.GetValue(options));
            twin.SetValue(advanced.GetValue(options), value);
            Assert.Equal(value, old.GetValue(options));
            Assert.Equal(value, twin.GetValue(advanced.GetValue(options)));
            Assert.False(old.IsDefined(typeof(ObsoleteAttribute)));
        });
    }

    [Fact]
    public void Code_outweighs_configuration_even_with_the_default_value()
    {
        var options = new OrchestratorOptions { Advanced = { CampaignBurst = 2 } };

        OptionLayers.Apply("a", options, new Hashtable(), Host);

        Assert.Equal((2, 8), (options.Advanced.CampaignBurst, options.Advanced.RestartBurst));
    }

    [Fact]
    public void Binding_a_section_takes_flat_keys_and_leaves_the_rest()
    {
        var options = new OrchestratorOptions { SchemaVersion = 3 };

        Host.GetSection("ActorOrchestrator:a").Bind(options, binder => binder.ErrorOnUnknownConfiguration = true);

        Assert.Equal((7, 8, 3), (options.CampaignBurst, options.Advanced.RestartBurst, options.SchemaVersion));
        Assert.Null(options.Sources.Of(nameof(options.LeaseMargin)));
    }

    private static object Other(Type type, object? usual) => (Nullable.GetUnderlyingType(type) ?? type) switch
    {
        { IsEnum: true } choice => Enum.GetValues(choice).Cast<object>().First(one => !one.Equals(usual)),
        var plain => new object[]
        {
            77, 77L, 7.7, "x", usual is false, TimeSpan.FromDays(7), KeyPrefix.Of("/x/"), Codec.Json<MemberInfo>(),
        }.First(plain.IsInstanceOfType),
    };
}
