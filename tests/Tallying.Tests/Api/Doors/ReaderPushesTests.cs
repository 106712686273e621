using System.Reflection;

namespace Actors.Tallying.Tests.Api;

public sealed class ReaderPushesTests
{
    [Fact]
    public async Task Configuration_AfterAnUnexpectedError_IsLoadedAgain()
    {
        var grains = DispatchProxy.Create<IGrainFactory, BrokenGrainFactory>();
        var pushes = new ReaderPushes(Guid.NewGuid(), Protocol2Dialect.Instance, grains, null!, TimeProvider.System);

        await Assert.ThrowsAsync<NotSupportedException>(PushAsync);
        await Assert.ThrowsAsync<NotSupportedException>(PushAsync);

        async Task PushAsync() => await pushes.SerializeAsync(new ConfigurationPush());
    }

    public class BrokenGrainFactory : DispatchProxy
    {
        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) =>
            throw new NotSupportedException();
    }
}
