using System.Reflection;
using Actors.Api.Problems;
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

    [Fact]
    public async Task Invoke_CallThatAnOlderSiloCannotRead_IsAnOutage()
    {
        var call = DispatchProxy.Create<IOutgoingGrainCallContext, UnreadableCall>();

        var failure = await Assert.ThrowsAsync<OrleansException>(() => new OutageCallFilter().Invoke(call));

        Assert.True(Outages.IsOutage(failure));
        Assert.False(Failures.IsCausedByInvalidItem(failure));
    }

    [Fact]
    public async Task Invoke_CallThatExpiresDuringPlacement_IsAnOutage()
    {
        var call = DispatchProxy.Create<IOutgoingGrainCallContext, ExpiredCall>();

        var failure = await Assert.ThrowsAsync<TimeoutException>(() => new OutageCallFilter().Invoke(call));

        Assert.True(Outages.IsOutage(failure));
    }

    /// <summary>Fails like a call whose grain could not be placed in time. The caller has not cancelled it.</summary>
    public class ExpiredCall : DispatchProxy
    {
        protected override object Invoke(MethodInfo? targetMethod, object?[]? args) =>
            targetMethod!.Name switch
            {
                "get_TargetId" => GrainId.Create("reader", "1"),
                "get_Request" => Create<Orleans.Serialization.Invocation.IInvokable, ExpiredCall>(),
                "GetCancellationToken" => CancellationToken.None,
                _ => Task.FromException(new OperationCanceledException("Message expired before placement.")),
            };
    }

    /// <summary>Fails like a call that version 0.1.0 rejects. The deployment tests run that version itself.</summary>
    public class UnreadableCall : DispatchProxy
    {
        protected override object Invoke(MethodInfo? targetMethod, object?[]? args) =>
            Task.FromException(new TypeLoadException("Unable to parse or load type."));
    }
}
