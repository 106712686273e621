namespace Actors.Api.Meetings;

/// <summary>Offers video meetings on the public start page once there is a server.</summary>
internal sealed class MeetingsStartPageCard(BbbServerProvider servers) : IStartPageCard
{
    public ProductModule Product => MeetingsGrainModule.Product;

    public async Task<bool> IsSetUpAsync(CancellationToken cancellationToken) =>
        (await servers.ReadAsync(cancellationToken)).All.Count > 0;
}
