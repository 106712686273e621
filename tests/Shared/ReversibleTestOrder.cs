using Xunit.Sdk;
using Xunit.v3;

[assembly: TestMethodOrderer<ReversibleTestOrder>]

namespace Actors.ApiKit;

/// <summary>
/// Runs the tests of a class in xunit's usual order, or in the opposite order if <c>ACTORS_REVERSE_TESTS</c> is set.
/// Tests that share a host must pass in both.
/// </summary>
internal sealed class ReversibleTestOrder : ITestMethodOrderer
{
    public IReadOnlyCollection<TTestMethod?> OrderTestMethods<TTestMethod>(
        IReadOnlyCollection<TTestMethod?> testMethods
    )
        where TTestMethod : notnull, ITestMethod
    {
        var usual = DefaultTestMethodOrderer.Instance.OrderTestMethods(testMethods);
        return Environment.GetEnvironmentVariable("ACTORS_REVERSE_TESTS") is null ? usual : [.. usual.Reverse()];
    }
}
