namespace Actors.Tallying.Tests.Rules;

public sealed class RendezvousHashTests
{
    private static readonly string[] s_campaigns = [.. Enumerable.Range(0, 4_000).Select(i => $"campaign-{i}")];

    [Fact]
    public void SelectSilo_ManyCampaigns_GivesEachSiloAnEqualShare()
    {
        var shares = Assign(CreateSilos(4)).CountBy(port => port).ToList();

        Assert.Equal(4, shares.Count);
        Assert.All(shares, share => Assert.InRange(share.Value, 900, 1_100));
    }

    [Fact]
    public void SelectSilo_WithOneMoreSilo_DiffersOnlyInTheShareOfThatSilo()
    {
        var silos = CreateSilos(5);

        var moves = Assign(silos[..4]).Zip(Assign(silos)).Where(move => move.First != move.Second).ToList();

        Assert.InRange(moves.Count, 700, 900);
        Assert.All(moves, move => Assert.Equal(silos[4].Endpoint.Port, move.Second));
    }

    [Fact]
    public void SelectSilo_SilosInAnotherOrder_SelectsTheSame() =>
        Assert.Equal(Assign(CreateSilos(4)), Assign([.. CreateSilos(4).OrderDescending()]));

    [Fact]
    public void SelectSilo_AfterRestarts_SelectsTheSameEndpoints() =>
        Assert.Equal(Assign(CreateSilos(4)), Assign(CreateSilos(4, generation: 2)));

    private static SiloAddress[] CreateSilos(int count, int generation = 1) =>
        [.. Enumerable.Range(11_111, count).Select(port => SiloAddress.New(IPAddress.Loopback, port, generation))];

    private static int[] Assign(SiloAddress[] silos) =>
        Array.ConvertAll(s_campaigns, campaign => RendezvousHash.SelectSilo(campaign, silos).Endpoint.Port);
}
