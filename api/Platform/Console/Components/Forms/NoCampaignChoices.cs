namespace Actors.Api.StaffConsole.Components;

/// <summary>The default, which the module that has campaigns overrides with its own registration.</summary>
internal sealed class NoCampaignChoices : ICampaignChoices
{
    public Task<IReadOnlyList<CampaignChoice>> ListAsync(Caller caller, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<CampaignChoice>>([]);
}
