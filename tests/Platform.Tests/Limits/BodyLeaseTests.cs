using Actors.Api.Limits;
using Actors.Api.Problems;
using Actors.Api.Settings;
using Microsoft.AspNetCore.Http;

namespace Actors.Platform.Tests.Limits;

public sealed class BodyLeaseTests
{
    private const int Bytes = 256 << 10;

    private readonly BodyBudget _budget = new(new LimitsOptions());

    [Fact]
    public void SetHeldBytes_AfterOneNetworkTookAllItCould_AcceptsOtherAnonymousCallers()
    {
        var greedy = Enumerable.Range(0, 300).Select(index => CreateLease($"2001:db8:1:{index:x}::1")).ToList();
        var errors = greedy.ConvertAll(lease => Record.Exception(() => lease.SetHeldBytes(Bytes)));
        Assert.IsType<ProblemException>(errors[^1]);

        using (var honest = CreateLease("192.0.2.1"))
        {
            honest.SetHeldBytes(Bytes);
        }

        greedy.ForEach(lease => lease.Dispose());
        Assert.True(_budget.TryAdd(caller: null, 256 << 20));
    }

    private BodyLease CreateLease(string address) =>
        new(_budget, new DefaultHttpContext { Connection = { RemoteIpAddress = IPAddress.Parse(address) } });
}
