namespace Actors.Tallying;

/// <summary>Indicates whether a change of entry rules was saved, or which limit of <see cref="EntryRules"/> it exceeds.</summary>
[GenerateSerializer, Alias("actors.tallying.change-entry-rules-status")]
public enum ChangeEntryRulesStatus
{
    Saved,
    TooManyZones,
    TooManyTypes,
    TooManyWindows,

    /// <summary>The campaign is being anonymised or deleted, or has been.</summary>
    CampaignClosed,

    /// <summary>A type to remove has times or a policy of its own, which its tickets would lose.</summary>
    LimitedTypeInUse,
}
