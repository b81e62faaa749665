using System.Reflection;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace ActorOrchestrator.TestSupport;

/// <summary>xunit, with skips that are decided while a test runs, which version 2 lacks. Directory.Build.props selects
/// it for every test project, so it applies under <c>dotnet test</c> and in an IDE too.</summary>
public sealed class SkippingFramework(IMessageSink diagnostics) : XunitTestFramework(diagnostics)
{
    private const int MinThreads = 8;

    protected override ITestFrameworkExecutor CreateExecutor(AssemblyName assemblyName) =>
        new Executor(assemblyName, SourceInformationProvider, DiagnosticMessageSink);

    private sealed class Executor(AssemblyName assembly, ISourceInformationProvider sources, IMessageSink diagnostics)
        : XunitTestFrameworkExecutor(assembly, sources, diagnostics)
    {
        protected override void RunTestCases(
            IEnumerable<IXunitTestCase> testCases,
            IMessageSink executionMessageSink,
            ITestFrameworkExecutionOptions executionOptions)
        {
            Prerequisites.AddCacheToPath();

            // On a busy machine the pool adds threads slowly, and a test that computes or blocks would delay the
            // handshakes and leases of the others. The programs that tests start keep the default.
            ThreadPool.SetMinThreads(Math.Max(MinThreads, Environment.ProcessorCount), 1);
            base.RunTestCases(testCases, new SkippingSink(executionMessageSink, TestRun.IsCi), executionOptions);
        }
    }
}
