using Actors.Silo.Hosting;

namespace Actors.Api.Tests.Hosting;

/// <summary>
/// Tests that <see cref="DependencyUnavailableException"/> is converted to built-in .NET exception types before it is
/// sent to another process.
/// </summary>
public sealed class OutageCallFilterTests
{
    [Fact]
    public void ToPlainIOException_NestedOutages_ContainsOnlyFrameworkTypes()
    {
        var cause = new TimeoutException();
        var outage = new DependencyUnavailableException("outer", new DependencyUnavailableException("inner", cause));

        var sent = OutageCallFilter.ToPlainIOException(outage);

        Assert.Equal("outer", Assert.IsType<IOException>(sent).Message);
        Assert.Same(cause, sent.InnerException);
    }
}
