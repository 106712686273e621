using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCaseOrderer(typeof(Actors.ApiKit.ReversibleTestOrder))]

namespace Actors.ApiKit;

/// <summary>
/// Runs the tests of a class in xunit's usual order, or in the opposite order if <c>ACTORS_REVERSE_TESTS</c> is set.
/// Tests that share a host must pass in both.
/// </summary>
internal sealed class ReversibleTestOrder : ITestCaseOrderer
{
    public IReadOnlyCollection<TTestCase> OrderTestCases<TTestCase>(IReadOnlyCollection<TTestCase> testCases)
        where TTestCase : notnull, ITestCase
    {
        var usual = DefaultTestCaseOrderer.Instance.OrderTestCases(testCases);
        return Environment.GetEnvironmentVariable("ACTORS_REVERSE_TESTS") is null ? usual : [.. usual.Reverse()];
    }
}
