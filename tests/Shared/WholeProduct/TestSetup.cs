using System.Runtime.CompilerServices;

namespace Actors.ApiKit;

/// <summary>Makes the tests of this project host the whole product.</summary>
internal static class TestSetup
{
    [ModuleInitializer]
    internal static void Initialize()
    {
        // The API's Program cannot be named in code, because the silo has one too.
        var program = typeof(ApiModules).Assembly.EntryPoint!.DeclaringType!;
        var start = typeof(ProgramApi<>)
            .MakeGenericType(program)
            .GetMethod(nameof(ProgramApi<>.Start))!
            .CreateDelegate<Func<ApiStartOptions, IRunningApi>>();
        TestProduct.Use(typeof(TestSetup).Assembly, ApiModules.All, start);
    }
}
