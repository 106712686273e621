using System.Reflection;
using Actors.Api.Problems;
using Actors.Silo.Hosting;
using Orleans.Serialization;

namespace Actors.Platform.Tests.Hosting;

/// <summary>Tests that the caller of a grain in another process recognises an outage.</summary>
public sealed class OutageCallTests
{
    [Fact]
    public void Serialize_DependencyUnavailableException_KeepsItsType()
    {
        var services = new ServiceCollection();
        services.AddSerializer().AllowExceptionSerialization();
        using var provider = services.BuildServiceProvider();
        var serializer = provider.GetRequiredService<Serializer>();
        var outage = new DependencyUnavailableException("outer", new DependencyUnavailableException("inner"));

        var received = serializer.Deserialize<Exception>(serializer.SerializeToArray<Exception>(outage));

        Assert.Equal("outer", Assert.IsType<DependencyUnavailableException>(received).Message);
        Assert.IsType<DependencyUnavailableException>(received.InnerException);
    }

    [Fact]
    public async Task Invoke_CallThatExpiresDuringPlacement_IsAnOutage()
    {
        var call = DispatchProxy.Create<IOutgoingGrainCallContext, ExpiredCall>();

        var failure = await Assert.ThrowsAsync<TimeoutException>(() => new ExpiredCallFilter().Invoke(call));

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
}
