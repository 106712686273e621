using System.Runtime.CompilerServices;
using Actors.Api.Tallying;
using Actors.Tallying.Tests.Api;

[assembly: AssemblyFixture(typeof(SharedApiFactory))]
[assembly: LongestTests(nameof(ConsoleHost), nameof(ImportTests))]

namespace Actors.Tallying.Tests;

/// <summary>Selects the modules that the tests of this project host.</summary>
internal static class TestSetup
{
    [ModuleInitializer]
    internal static void Initialize() => TestProduct.Use(typeof(TestSetup).Assembly, [new TallyingApiModule()]);
}
