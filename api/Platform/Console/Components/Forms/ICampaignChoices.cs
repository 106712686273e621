namespace Actors.Api.StaffConsole.Components;

/// <summary>Lists the campaigns to which a role, an API key or a webhook can be limited.</summary>
public interface ICampaignChoices
{
    Task<IReadOnlyList<CampaignChoice>> ListAsync(Caller caller, CancellationToken cancellationToken);
}

/// <summary>A campaign that <see cref="CampaignPicker"/> offers.</summary>
public sealed record CampaignChoice(string Slug, string Name);
