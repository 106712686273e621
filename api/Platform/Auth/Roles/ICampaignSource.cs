namespace Actors.Api.Auth;

/// <summary>Lists the campaigns to which a role, a token or a webhook can be limited.</summary>
public interface ICampaignSource
{
    Task<IReadOnlyList<string>> ListSlugsAsync(CancellationToken cancellationToken);
}
