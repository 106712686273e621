using Orleans.Metadata;

namespace Actors.Silo.Tests.Tallying;

public sealed class ScanLogSplitterTests
{
    private static readonly GrainType s_newerType = GrainType.Create("newer");

    /// <param name="hostedType">The type of grain that the other silo hosts, or null if its manifest is unknown.</param>
    [Theory]
    [InlineData(SiloStatus.Active, "newer", true)]
    [InlineData(SiloStatus.Active, "older", false)]
    [InlineData(SiloStatus.Active, null, false)]
    [InlineData(SiloStatus.Joining, null, false)]
    [InlineData(SiloStatus.ShuttingDown, null, false)]
    [InlineData(SiloStatus.Dead, null, true)]
    public void IsHostedByAllSilos_WaitsForEverySiloThatMayStillWrite(
        SiloStatus status,
        string? hostedType,
        bool expected
    )
    {
        var self = new ClusterMember(SiloAddress.New(IPAddress.Loopback, 1, 1), SiloStatus.Active, "self");
        var other = new ClusterMember(SiloAddress.New(IPAddress.Loopback, 2, 1), status, "other");
        var silos = ImmutableDictionary<SiloAddress, GrainManifest>.Empty.Add(self.SiloAddress, Host(s_newerType));
        if (hostedType is not null)
        {
            silos = silos.Add(other.SiloAddress, Host(GrainType.Create(hostedType)));
        }

        var manifest = new ClusterManifest(MajorMinorVersion.Zero, silos);

        Assert.Equal(expected, ScanLogSplitter.IsHostedByAllSilos(s_newerType, [self, other], manifest));
    }

    private static GrainManifest Host(GrainType type)
    {
        var properties = new GrainProperties(ImmutableDictionary.Create<string, string>(StringComparer.Ordinal));
        return new GrainManifest(
            ImmutableDictionary<GrainType, GrainProperties>.Empty.Add(type, properties),
            ImmutableDictionary<GrainInterfaceType, GrainInterfaceProperties>.Empty
        );
    }
}
