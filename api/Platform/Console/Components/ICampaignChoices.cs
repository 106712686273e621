namespace Actors.Api.StaffConsole.Components;

/// <summary>Lists the campaigns to which a role, an API key or a webhook can be limited.</summary>
internal interface ICampaignChoices
{
    Task<IReadOnlyList<CampaignChoice>> ListAsync(Caller caller, CancellationToken cancellationToken);
}

/// <summary>A campaign that <see cref="CampaignPicker"/> offers.</summary>
internal sealed record CampaignChoice(string Slug, string Name);
