namespace Actors.Api.StaffConsole.Tallying.Common;

/// <summary>Keeps the title that a browser tab showed last.</summary>
/// <remarks>Each page has its own heading, which would otherwise shrink while it loads, and move the tabs.</remarks>
internal sealed class CampaignTitleCache
{
    public CampaignTitle? Last { get; set; }
}

internal sealed record CampaignTitle(string Slug, string Name, EventDetails Details, bool IsRunning);
