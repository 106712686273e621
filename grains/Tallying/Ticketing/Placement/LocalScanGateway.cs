using Orleans.Runtime.Services;

namespace Actors.Tallying.Ticketing;

/// <summary>Provides the address at which API processes reach this silo's <see cref="IScanGateway"/>.</summary>
internal sealed class LocalScanGateway : GrainServiceClient<IScanGateway>
{
    public LocalScanGateway(IServiceProvider services, ILocalSiloDetails self)
        : base(services)
    {
        if (self.GatewayAddress is { } gateway)
        {
            // A client knows a silo only by its gateway address.
            Id = GetGrainService(gateway).GetGrainId().ToString();
        }
    }

    /// <summary>Null in a single process, whose silo has no gateway.</summary>
    public string? Id { get; }
}
