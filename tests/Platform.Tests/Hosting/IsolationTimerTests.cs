using Actors.Silo.Hosting;

namespace Actors.Platform.Tests.Hosting;

public sealed class IsolationTimerTests
{
    /// <param name="checks">
    /// One letter per second: c if this silo is connected, i if it is isolated, o for an outage of all silos.
    /// </param>
    [Theory]
    [InlineData("ciiii", true)]
    [InlineData("ciii", false)]
    [InlineData("cooooooooo", false)]
    [InlineData("cooooooooiiiiiiiiiic", false)]
    [InlineData("cooooooooiiiiiiiiiii", true)]
    [InlineData("coociiii", true)]
    [InlineData("iiiciii", false)]
    [InlineData("iiioiii", false)]
    public void Record_StopsASiloOnlyAfterItAloneLackedTheDatabase(string checks, bool stops)
    {
        var time = new FakeTimeProvider();
        var timer = new IsolationTimer(TimeSpan.FromSeconds(3), time);
        var hasExpired = false;

        foreach (var check in checks)
        {
            time.Advance(TimeSpan.FromSeconds(1));
            hasExpired |= timer.Record(isConnected: check == 'c', isAnotherSiloConnected: check != 'o');
        }

        Assert.Equal(stops, hasExpired);
    }
}
