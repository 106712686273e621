using System.Runtime.CompilerServices;
using Actors.Api.Permits;
using Actors.Api.Tallying;

namespace Actors.Permits.Tests;

/// <summary>Selects the modules that the tests of this project host.</summary>
internal static class TestSetup
{
    [ModuleInitializer]
    internal static void Initialize() =>
        TestProduct.Use(typeof(TestSetup).Assembly, [new TallyingApiModule(), new PermitsApiModule()]);
}
